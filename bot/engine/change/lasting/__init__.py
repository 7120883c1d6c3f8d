"""Follows the state that applied changes have left on their hosts, and reports when it is lost."""
