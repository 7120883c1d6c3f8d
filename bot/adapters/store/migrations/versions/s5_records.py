"""Schema 5: no table differs, but changes and reports have fields that netdiag 0.2.0 does not know.

It would fail on the first such record. With a newer schema it refuses the store instead, and there is a copy to go back
to.
"""

revision = "5"
down_revision = "4"


def upgrade() -> None:
    """Change nothing."""
