"""Read-only commands. `netdiag --help` lists them under "Diagnosis"."""
