"""Creates the SSH key that netdiag uses for gate hosts, so that the bot never needs an administrator's key."""

import os
from pathlib import Path

import asyncssh

from bot.core.errors import ConfigError

GATE_KEY = "~/.ssh/id_netdiag"
"""Outside the inventory, which is often in Git. ssh does not offer a key of this name by default."""


def create_gate_key() -> Path | None:
    """Create the key pair and return the private key's path, or None if it exists. Raises ConfigError."""
    private_key_path = Path(GATE_KEY).expanduser()
    if private_key_path.exists():
        return None
    key = asyncssh.generate_private_key("ssh-ed25519", comment="netdiag")
    try:
        private_key_path.parent.mkdir(mode=0o700, exist_ok=True)
        private_key_path.with_suffix(".pub").write_bytes(key.export_public_key())
        with open(private_key_path, "xb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
            file.write(key.export_private_key())
    except OSError as error:
        raise ConfigError(f"{private_key_path}: the key for the gate cannot be created ({error.strerror})") from None
    return private_key_path
