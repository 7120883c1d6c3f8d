"""Schema 6: adds `counter_totals` and `events`, and record fields on which earlier versions would fail."""

from alembic import op
from sqlalchemy import BigInteger, Column, LargeBinary, String, Text

revision = "6"
down_revision = "5"


def upgrade() -> None:
    op.create_table(
        "counter_totals",
        Column("host", String(253), primary_key=True),
        Column("key", String(512), primary_key=True),
        Column("seen", BigInteger, nullable=False),
        Column("body", Text, nullable=False),
    )
    op.create_table(
        "events",
        Column("host", String(253), primary_key=True),
        Column("ended", BigInteger, primary_key=True, autoincrement=False),
        Column("fingerprint", String(255), primary_key=True),
        Column("body", LargeBinary, nullable=False),
    )
