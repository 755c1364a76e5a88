"""From the cells of a workbook to commitments."""
