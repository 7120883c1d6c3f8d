"""Request and response models for AI assistants and scripts that act on behalf of a user."""

USE_PROPOSE_MESSAGE = "changes are not proposed automatically for assistants: use `propose`"
