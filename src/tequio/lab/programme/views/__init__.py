"""The pages of the programme that show more than public facts."""
