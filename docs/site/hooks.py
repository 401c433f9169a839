"""Adds the help of the commands to the site, and adapts links that only work in the repository."""

import os
import re
import subprocess
from pathlib import Path

SITE = Path(__file__).resolve().parent
DOCS = SITE.parent
ROOT = DOCS.parent
OPTIONS = "<!-- options -->"
RELATIVE_LINK = re.compile(r"\[([^\[\]]+)\]\((\.\./[^)#]+)(#[^)]*)?\)")


def on_page_markdown(markdown, page, **_):
    if OPTIONS in markdown:
        markdown = markdown.replace(OPTIONS, help_of_all_commands())
    folder = Path(page.file.abs_src_path).parent
    return RELATIVE_LINK.sub(lambda link: for_site(link, folder), markdown)


def help_of_all_commands():
    libraries = ROOT / "infra/distribution/target/trainyard/lib/cli/*"
    command = ["java", "-cp", libraries, SITE / "PrintOptions.java"]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def for_site(link, folder):
    """A file outside docs is no part of the site, so it is linked under SOURCE_URL, or named."""
    text, target, anchor = link.groups("")
    file = (folder / target).resolve()
    if file.is_relative_to(DOCS):
        return link.group()
    path = file.relative_to(ROOT).as_posix()
    if source := os.environ.get("SOURCE_URL"):
        return f"[{text}]({source.rstrip('/')}/{path}{anchor})"
    return f"{text} (`{path}`)"
