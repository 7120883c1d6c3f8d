"""Traces the path of a connection through the fleet, tests it, and reports where it fails."""
