"""Adapts the manual, which is written to be read on a code host, to MkDocs.

A file in docs/ keeps its path on the site. The top-level pages and the lessons go to project/.
A link to any other file of the repository becomes plain text.
"""

import html
import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
PROJECT = "project/"
FENCE = re.compile(r"(^```.*?^```$)", re.MULTILINE | re.DOTALL)
# A code span can continue on the next line, but not in the next paragraph.
CODE = r"``.+?``|`(?:[^`\n]|\n(?!\n))+`"
# Code comes first, so that a link inside it is skipped.
CODE_OR_LINK = re.compile(
    CODE + r"|\[(?P<text>[^\[\]]*)\]\((?P<file>[^):# ]+)(?P<anchor>#[^) ]*)?\)"
)
PROMPT = re.compile(r"([!?~] )?([a-z]+[\w/@*]*|\.\.\.)?> ")

Navigation = list["str | dict[str, str | Navigation]"]


def site_path(source: str) -> str:
    """Returns the path on the site for a path in the repository."""
    if re.fullmatch(r"docs/tours/.*\.txt", source):
        source = source.removesuffix(".txt") + ".html"
    return source.removeprefix("docs/") if source.startswith("docs/") else PROJECT + source


def source_path(path: str) -> str:
    """Returns the path in the repository for a page of the site."""
    return path.removeprefix(PROJECT) if path.startswith(PROJECT) else "docs/" + path


def navigation() -> Navigation:
    """Lists each page under the front page's first heading that links to it."""
    sections: Navigation = [{"Home": "README.md"}]
    listed = {"README.md"}
    for section in (ROOT / "docs/README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        pages: Navigation = []
        for link in CODE_OR_LINK.finditer(section):
            if (link["file"] or "").endswith(".md"):
                path = site_path(posixpath.normpath("docs/" + link["file"]))
                if path not in listed:
                    listed.add(path)
                    pages.append(path)
        if pages:
            sections.append({section.partition("\n")[0]: pages})
    return sections


def transcript(source: str, language: str, *_: object, **__: object) -> str:
    """Renders a `console` or `shell` block, with the typed lines in bold."""
    lines = []
    is_typed = False
    for line in source.split("\n"):
        if language == "console":
            is_typed = PROMPT.match(line) is not None
        else:
            is_typed = line.startswith("$ ") or (is_typed and line.startswith("> "))
        if not is_typed:
            lines.append(html.escape(line))
        elif language == "console":
            lines.append(f"<b>{html.escape(line)}</b>")
        else:
            # Loupe skips its own prompts in pasted text, but a shell does not.
            prompt = f'<span class="prompt">{html.escape(line[:2])}</span>'
            lines.append(f"{prompt}<b>{html.escape(line[2:])}</b>")
    return '<pre class="transcript"><code>' + "\n".join(lines) + "</code></pre>"


def on_config(config: MkDocsConfig) -> None:
    config.nav = navigation()
    fences = [{"name": name, "class": name, "format": transcript} for name in ("console", "shell")]
    config.mdx_configs["pymdownx.superfences"] = {"custom_fences": fences}


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Adds the pages outside docs/, the playable tours and the style sheet."""
    pages = [*ROOT.glob("*.md"), *ROOT.glob("Tutorials/**/*.md")]
    added = {PROJECT + page.relative_to(ROOT).as_posix(): page for page in sorted(pages)}
    added |= {f"tours/{page.name}": page for page in ROOT.glob(".build/site-tours/*.html")}
    added["manual.css"] = Path(__file__).with_name("manual.css")
    for path, source in added.items():
        files.append(
            File.generated(
                config, path, abs_src_path=str(source), inclusion=InclusionLevel.NOT_IN_NAV
            )
        )


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    path = page.file.src_uri
    source = source_path(path)

    def adapt(match: re.Match[str]) -> str:
        if match["file"] is None:
            return match[0]
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source), match["file"]))
        if not (ROOT / target).exists():
            raise PluginError(f"{source} links to {match['file']}, which does not exist")
        if files.get_file_from_path(site_path(target)) is None:
            return f'<span title="In the repository: {html.escape(target)}">{match["text"]}</span>'
        relative = posixpath.relpath(site_path(target), posixpath.dirname(path) or ".")
        return f"[{match['text']}]({relative}{match['anchor'] or ''})"

    def unescape_pipes(row: re.Match[str]) -> str:
        # Code hosts need `\|` for a pipe in a table's code. MkDocs would show the backslash.
        return re.sub(CODE, lambda code: code[0].replace("\\|", "|"), row[0])

    # A search should find the guides first, and not be flooded by the lessons.
    if source.startswith("Tutorials/"):
        page.meta["search"] = {"exclude": True}
    elif source.startswith(("docs/guides/", "docs/internals/")):
        page.meta["search"] = {"boost": 2 if source.startswith("docs/guides/") else 0.5}

    parts = FENCE.split(markdown)
    for index in range(0, len(parts), 2):
        prose = CODE_OR_LINK.sub(adapt, parts[index])
        parts[index] = re.sub(r"(?m)^\|.*", unescape_pipes, prose)
    return "".join(parts)
