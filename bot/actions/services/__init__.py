"""Actions on services, containers and processes."""
