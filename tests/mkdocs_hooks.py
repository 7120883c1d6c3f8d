"""MkDocs hooks that add the repository's top-level pages to the site, and keep the bot's links to findings working."""

import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

ROOT = Path(__file__).parents[1]
PAGE_BY_TOP_LEVEL_FILE = {
    "README.md": "overview.md",
    "CHANGELOG.md": "changelog.md",
    "CONTRIBUTING.md": "contribute.md",
    "SECURITY.md": "security-policy.md",
}


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """As pages of the site, the top-level files are searchable and have their links checked."""
    for source, page in PAGE_BY_TOP_LEVEL_FILE.items():
        text = re.sub(
            r"(?<=\]\()[A-Z]+\.md", lambda link: PAGE_BY_TOP_LEVEL_FILE[link[0]], (ROOT / source).read_text("utf-8")
        )
        files.append(File.generated(config, page, content=re.sub(r'(\]\(|src=")docs/', r"\1", text)))
    return files


def on_post_build(config: MkDocsConfig) -> None:
    """Redirect FINDINGS_URL/ID.md, the form of the bot's links, to the finding's page."""
    for page in Path(config.site_dir, "findings").glob("*.html"):
        directory = page.with_suffix(".md")
        directory.mkdir(exist_ok=True)
        (directory / "index.html").write_text(f'<meta http-equiv="refresh" content="0; url=../{page.name}">\n')
