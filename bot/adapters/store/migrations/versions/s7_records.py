"""Schema 7: changes and findings have new fields. The bump makes 0.5.0 refuse the store instead of failing on one."""

revision = "7"
down_revision = "6"


def upgrade() -> None:
    """Change nothing."""
