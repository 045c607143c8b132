"""Lets MkDocs build pages that are written for GitHub.

The site has the index and all files that its links reach, at their paths in the repository.
"""

import os
import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url

ROOT = Path(__file__).resolve().parents[2]
INDEX = "operator/docs/README.md"
MERMAID = "assets/mermaid.js"
LINK = re.compile(r'(?:]\(| src="| srcset=")([\w.][\w./-]*)[#)"]')
INDEX_ENTRY = re.compile(r"^- \[(.+?)]\((.+?)\)", re.MULTILINE)
# An item's first line, and the indented or empty lines after it.
LIST_ITEM = r"^(?P<first>(?P<marker>- |\d+\. )[^\n]*\n)(?P<rest>(?:(?: [^\n]*)?\n)*)"
CODE_OR_LIST_ITEM = re.compile(r"^```.*?^```$|" + LIST_ITEM, re.MULTILINE | re.DOTALL)


def on_config(config: MkDocsConfig) -> None:
    """Makes a part of the navigation from each section of the index."""
    config.nav = [{"Index": INDEX}]
    for section in read(INDEX).split("\n## ")[1:]:
        pages = [{title: resolve(INDEX, link)} for title, link in INDEX_ENTRY.findall(section)]
        config.nav.append({section.splitlines()[0]: pages})


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Adds the files that links reach. MkDocs reports the links that lead nowhere."""
    files.append(File.generated(config, MERMAID, abs_src_path=os.environ["MERMAID_SCRIPT"]))
    pending = [INDEX, config.theme["logo"]]
    while pending:
        path = pending.pop()
        if path in files.src_uris or not (ROOT / path).is_file():
            continue
        files.append(File.generated(config, path, abs_src_path=str(ROOT / path), inclusion=InclusionLevel.NOT_IN_NAV))
        if path.endswith(".md"):
            pending += [resolve(path, link) for link in LINK.findall(read(path))]


def on_page_markdown(markdown: str, **_: object) -> str:
    """Indents the content of list items by four spaces. GitHub needs only the width of their marker."""
    return CODE_OR_LIST_ITEM.sub(indent_item, markdown)


def on_page_content(html: str, page: Page, **_: object) -> str:
    """Loads the site's own copy of Mermaid in pages with a diagram."""
    if 'class="mermaid"' not in html:
        return html
    return f'{html}<script src="{get_relative_url(MERMAID, page.url)}"></script>'


def indent_item(match: re.Match[str]) -> str:
    if not match["marker"]:
        return match[0]
    rest = re.sub("(?m)^" + " " * len(match["marker"]), "    ", match["rest"])
    # After an item with several paragraphs, MkDocs needs an empty line.
    return match["first"] + rest + ("\n" if "\n\n" in match[0] else "")


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def resolve(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))
