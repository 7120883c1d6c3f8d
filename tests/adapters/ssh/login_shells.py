"""The login shells in which commands must work."""

from tests.shells import command_line_params

SHELL_LINES = ("sh", "dash", "bash --posix", "bash", "busybox ash", "ksh", "mksh", "zsh --emulate sh")
EACH_LOGIN_SHELL = command_line_params(*SHELL_LINES)
