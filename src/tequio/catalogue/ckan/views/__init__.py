"""The Action API, and the pages to which its clients link."""
