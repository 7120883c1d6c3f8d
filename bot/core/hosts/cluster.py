"""Defines a Kubernetes cluster of the inventory."""

import re

from bot.core.frozen_model import FrozenModel

OBJECT_NAME = re.compile(r"[a-z0-9][a-z0-9-]{0,62}/[a-z0-9][a-z0-9.-]{0,252}")
"""A pod or a Service as "namespace/name"."""
POD_SUFFIX = re.compile(r"(-[bcdfghjklmnpqrstvwxz2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$")
"""The suffix that Kubernetes adds to a Deployment's name for each pod. It has no vowels, so it never spells a word."""


class Cluster(FrozenModel):
    """Credentials for an API server: a kubeconfig file, or else the bot's own service account."""

    kubeconfig: str = ""
    context: str = ""
    """Empty means the kubeconfig's current context."""
