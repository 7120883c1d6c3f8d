"""Parses the webhook bodies of Alertmanager (version 4) and Grafana (version 1), bounding every size."""

import hashlib
import json
import re
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, AwareDatetime, BaseModel, BeforeValidator, ConfigDict, Field, ValidationError

from bot.core.text import sanitize_text

MAX_BODY_BYTES = 1 << 20
"""Maximum size of a body. Alertmanager's `max_alerts` keeps its bodies below this."""
MAX_JSON_DEPTH = 8
MAX_DIGITS = 32
MAX_ALERTS = 5_000
MAX_LABELS = 128
MAX_NAME_LENGTH = 200
MAX_LABEL_LENGTH = 1_000
MAX_ANNOTATION_LENGTH = 600
_MAX_REPORTED_ERRORS = 3

_JSON_TOKEN = re.compile(r'"(?:[^"\\]|\\.|\\\Z)*+(?:"|\Z)|[\[{]|[\]}]|[-+.0-9eE]+', re.DOTALL)
_FINGERPRINT = re.compile(r"[0-9A-Za-z]{1,64}")
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class MalformedWebhook(ValueError):
    """The body is not a valid Alertmanager webhook. The message says what is wrong and where."""


def _make_truncating_validator(max_length: int) -> Any:
    def truncate(value: Mapping[str, str]) -> Mapping[str, str]:
        if len(value) > MAX_LABELS:
            raise ValueError(f"{len(value)} labels, but at most {MAX_LABELS} are allowed")
        return {sanitize_text(name, MAX_NAME_LENGTH): sanitize_text(text, max_length) for name, text in value.items()}

    return AfterValidator(truncate)


def _null_to_empty(value: Any) -> Any:
    return {} if value is None else value  # Go writes an empty map as null


Labels = Annotated[Mapping[str, str], BeforeValidator(_null_to_empty), _make_truncating_validator(MAX_LABEL_LENGTH)]
Annotations = Annotated[
    Mapping[str, str], BeforeValidator(_null_to_empty), _make_truncating_validator(MAX_ANNOTATION_LENGTH)
]
ShortText = Annotated[str, AfterValidator(lambda text: sanitize_text(text, MAX_LABEL_LENGTH))]


def _to_utc(moment: datetime) -> datetime:
    try:
        return moment.astimezone(UTC)
    except OverflowError:  # Go's zero time, in a zone east of Greenwich
        return datetime.min.replace(tzinfo=UTC)


class _Value(BaseModel):
    model_config = ConfigDict(frozen=True, defer_build=True, extra="ignore", populate_by_name=True)


class Alert(_Value):
    """One alert. `key` identifies it permanently: the same labels, firing since the same moment."""

    status: Literal["firing", "resolved"]
    labels: Labels = Field(default_factory=dict)
    notes: Annotations = Field(default_factory=dict, alias="annotations")
    starts: Annotated[AwareDatetime, AfterValidator(_to_utc)] = Field(alias="startsAt")
    ends: Annotated[AwareDatetime, AfterValidator(_to_utc)] | None = Field(default=None, alias="endsAt")
    """When it was resolved. Meaningless while the alert fires."""
    fingerprint: str = ""

    @property
    def key(self) -> str:
        """Fingerprint and start time as one string. Without a valid fingerprint, a hash of the labels is used."""
        fingerprint = self.fingerprint
        if not _FINGERPRINT.fullmatch(fingerprint):
            fingerprint = hashlib.sha256(json.dumps(sorted(self.labels.items())).encode()).hexdigest()[:16]
        return f"{fingerprint}@{(self.starts - _EPOCH).total_seconds():.6f}"

    @property
    def name(self) -> str:
        return self.labels.get("alertname") or "unnamed alert"

    @property
    def summary(self) -> str:
        return self.notes.get("summary") or self.notes.get("description") or self.notes.get("message") or ""


class Delivery(_Value):
    """One webhook call: a group of alerts that are sent together. Alertmanager left out `truncated` of them."""

    version: Literal["4", "1"]
    receiver: ShortText = ""
    group: ShortText = Field(alias="groupKey")
    alerts: tuple[Alert, ...] = Field(max_length=MAX_ALERTS)
    truncated: int = Field(default=0, ge=0, alias="truncatedAlerts")
    url: ShortText = Field(default="", alias="externalURL")

    @classmethod
    def parse(cls, body: bytes) -> Self:
        """Parse a body. Raises MalformedWebhook."""
        if len(body) > MAX_BODY_BYTES:
            raise MalformedWebhook(f"{len(body)} bytes, but at most {MAX_BODY_BYTES} are allowed")
        try:
            text = body.decode("utf-8")
        except UnicodeDecodeError as error:
            raise MalformedWebhook(f"byte {error.start}: not UTF-8") from None
        _reject_expensive_json(text)
        try:
            return cls.model_validate_json(body)
        except ValidationError as error:
            raise MalformedWebhook(_format_errors(error)) from None

    def to_stored(self) -> dict[str, Any]:
        return self.model_dump(mode="json")

    @classmethod
    def from_stored(cls, value: Mapping[str, Any]) -> Self:
        return cls.model_validate_json(json.dumps(value))


def _reject_expensive_json(text: str) -> None:
    """Reject deep nesting and long numbers before the JSON parser spends time on them."""
    depth = 0
    for match in _JSON_TOKEN.finditer(text):
        first_char = text[match.start()]
        if first_char in "[{":
            depth += 1
            if depth > MAX_JSON_DEPTH:
                position = _format_position(text, match.start())
                raise MalformedWebhook(f"{position}: nested deeper than {MAX_JSON_DEPTH} levels")
        elif first_char in "]}":
            depth -= 1
        elif first_char != '"' and match.end() - match.start() > MAX_DIGITS:
            position = _format_position(text, match.start())
            raise MalformedWebhook(f"{position}: a number of more than {MAX_DIGITS} characters")


def _format_position(text: str, offset: int) -> str:
    line = text.count("\n", 0, offset) + 1
    column = offset - text.rfind("\n", 0, offset)
    return f"line {line} column {column}"


def _format_errors(error: ValidationError) -> str:
    errors = error.errors(include_url=False, include_input=False)
    messages = []
    for detail in errors[:_MAX_REPORTED_ERRORS]:
        field_path = ".".join(sanitize_text(str(part), 60) for part in detail["loc"]) or "body"
        messages.append(f"{field_path}: {detail['msg']}")
    if len(errors) > _MAX_REPORTED_ERRORS:
        messages.append(f"and {len(errors) - _MAX_REPORTED_ERRORS} more")
    return sanitize_text("; ".join(messages), 1_000)
