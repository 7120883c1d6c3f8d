"""Names are code-styled because of their shape, and the text itself never changes."""

import pytest

from bot.adapters.slack.views.blocks import bold_line, text_line


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("somaxconn 128 → 4096, nginx.service restarted.", ["somaxconn", "nginx.service"]),
        ("Capped by net.core.somaxconn. Set tcp_tw_reuse=1.", ["net.core.somaxconn", "tcp_tw_reuse=1"]),
        ("/etc/sysctl.conf:12 sets 128 at boot.", ["/etc/sysctl.conf:12"]),
        ("web-1 and lb-02.example.org cannot reach db-1:5432.", ["web-1", "lb-02.example.org", "db-1:5432"]),
        ("A half-open UTF-8 connection to shop/web-0 is in CLOSE_WAIT, at 5 packets/s.", []),
        ("`reboot` *now* _please_ <!channel>", []),
        ("On web-1, add `{name: net.core.somaxconn}` to the pod.", ["web-1"]),
        ("One ` before somaxconn.", ["somaxconn"]),
    ],
)
def test_names_are_code_styled_and_the_text_is_unchanged(text: str, names: list[str]) -> None:
    runs = text_line(text)["elements"]
    assert [run["text"] for run in runs if "style" in run] == names
    assert all(run["style"] == {"code": True} for run in runs if "style" in run)
    assert "".join(run["text"] for run in runs) == text


def test_a_heading_stays_bold_throughout() -> None:
    assert bold_line("web-1: fixed")["elements"] == [{"type": "text", "text": "web-1: fixed", "style": {"bold": True}}]
