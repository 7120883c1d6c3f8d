"""The action that sets sysctls, with their safe ranges and their persistence."""
