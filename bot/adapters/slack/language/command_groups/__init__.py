"""Defines the Slack commands, in one module for each heading of `help all`."""
