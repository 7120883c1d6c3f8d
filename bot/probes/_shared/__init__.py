"""Parsers and host scripts that several probes use."""
