"""The one reader of servers' configuration files, for diagnoses, private reads and configuration tests.

`servers` is the table of programs and their syntax, and `reader` composes the code that runs on the host.
"""
