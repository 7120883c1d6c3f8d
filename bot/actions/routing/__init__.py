"""Actions on routes and policy routing rules."""
