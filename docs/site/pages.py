# SPDX-License-Identifier: Apache-2.0
"""Adds the navigation, the Javadoc and Mermaid to the site, and rewrites the links that leave the manual."""

import logging
import os
import re
from pathlib import Path
from urllib.parse import quote
from xml.etree import ElementTree

from mkdocs.structure.files import File
from mkdocs.utils import get_relative_url

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
JAVADOC = ROOT / "target/javadoc"

# The pages that are outside the manual or have another name, by their names on the site.
OTHER_PAGES = {
    "index.md": ROOT / "README.md",
    "manual.md": DOCS / "README.md",
    "examples.md": ROOT / "raft-examples/README.md",
    "benchmark.md": ROOT / "raft-examples/benchmark/README.md",
    "scenarios.md": ROOT / "raft-examples/checkers/README.md",
    "vulnerabilities.md": ROOT / ".github/SECURITY.md",
}

# Bookmarks may name the first page as overview.html, and a section of the manual's contents as one of the first page.
OVERVIEW = '<!doctype html><script>location.replace("index.html" + location.hash)</script><a href="index.html">Quorate</a>'
TO_CONTENTS = """<script>
if (location.hash && !document.getElementById(location.hash.slice(1))) location.replace("manual.html" + location.hash)
</script>"""

LINK = r"\[(?P<text>[^\]]*)\]\((?P<target>[^)\s]+)\)"
CODE_OR_LINK = re.compile(r"(?s)```.*?```|`[^`]*`|" + LINK)

log = logging.getLogger("mkdocs.hooks.pages")


def on_config(config):
    """Makes a tab of each section of the start page that has links in the first column of a table."""
    tabs = {}
    for section in (DOCS / "README.md").read_text("utf-8").split("\n## ")[1:]:
        first_column = " ".join(re.findall(r"(?m)^\|([^|]*)", section))
        for text, target in re.findall(LINK, first_column):
            page = name_on_site((DOCS / target).resolve()) or target
            tabs.setdefault(section.splitlines()[0], []).append({text[0].upper() + text[1:]: page})
    tabs["Start"].append({"All pages": "manual.md"})
    config.nav = [{title: pages} for title, pages in tabs.items()] + [{"Javadoc": "api/index.html"}]


def on_files(files, config):
    files.remove(files.get_file_from_path("README.md"))
    files.append(File.generated(config, "overview.html", content=OVERVIEW))
    added = dict(OTHER_PAGES)
    added["assets/layout.css"] = DOCS / "site/layout.css"
    for file in Path(os.environ["MERMAID"]).iterdir():
        added["assets/mermaid/" + file.name] = file
    for file in JAVADOC.rglob("*"):
        if file.suffix == ".html":
            name = "api/" + file.relative_to(JAVADOC).as_posix()
            files.append(File.generated(config, name, content=link_guides(file.read_text("utf-8"), name)))
        elif file.is_file():
            # The licences of the Javadoc's scripts are in Markdown, but are no pages of the manual.
            added["api/" + re.sub(r"\.md$", ".txt", file.relative_to(JAVADOC).as_posix())] = file
    for name, file in added.items():
        files.append(File.generated(config, name, abs_src_path=str(file)))


def link_guides(html, source):
    """Links the pages that the Javadoc names. The sources have no such links, because a jar has no manual beside it."""

    def link(code):
        name = name_on_site(ROOT / code[1])
        if not name:
            log.warning("%s names %s, which is not in the manual", source, code[1])
            return code[0]
        return f'<a href="{get_relative_url(name.removesuffix(".md") + ".html", source)}">{code[1]}</a>'

    return re.sub(r"<code>(docs/[\w/-]+\.md)</code>", link, html)


def on_page_markdown(markdown, page, **_):
    def rewrite(link):
        if not link["target"] or re.match(r"#|[a-z]+:", link["target"]):
            return link[0]
        return f"[{link['text']}]({target_on_site(page.file, link['text'], link['target'])})"

    if re.search(r"```mermaid\nsequenceDiagram[^`]*; ", markdown):
        log.warning("%s has a semicolon in a diagram, where Mermaid ends the statement", page.file.src_uri)
    return CODE_OR_LINK.sub(rewrite, markdown)


def on_post_page(html, page, **_):
    if page.file.src_uri == "index.md":
        html = html.replace("</main>", "</main>" + TO_CONTENTS, 1)
    if 'class="mermaid"' not in html:
        return html
    # Mermaid must load before the theme's script, which would otherwise fetch it from another site.
    script = get_relative_url("assets/mermaid/mermaid.min.js", page.url)
    return html.replace("</main>", f'</main><script src="{script}"></script>', 1)


def target_on_site(source, text, target):
    path, mark, anchor = target.partition("#")
    file = (Path(source.abs_src_path).parent / path).resolve()
    if not (file.exists() and file.is_relative_to(ROOT)):
        log.warning("%s links to %s, which is not in the repository", source.src_uri, target)
        return target
    if name := name_on_site(file):
        return get_relative_url(name, source.src_uri) + mark + anchor
    if name := javadoc_of(file, text):
        return get_relative_url("api/" + name, source.src_uri) + anchor_of_method(JAVADOC / name, text)
    return f"{url_of_sources()}/{file.relative_to(ROOT).as_posix()}{mark}{anchor}"


def name_on_site(file):
    for name, page in OTHER_PAGES.items():
        if page == file:
            return name
    if file.is_file() and file.is_relative_to(DOCS) and not file.is_relative_to(DOCS / "site"):
        return file.relative_to(DOCS).as_posix()
    return None


def javadoc_of(file, text):
    """Returns the Javadoc's page for a source file, or for the nested type that the text names, if it has one."""
    source = re.search(r"/src/main/java/(.*)\.java$", file.as_posix())
    if not source:
        return None
    outer = source[1].replace("package-info", "package-summary")
    names = [f"{outer}.{nested}.html" for nested in re.findall(r"[`.]([A-Z]\w*)", text)] + [outer + ".html"]
    return next((name for name in names if (JAVADOC / name).exists()), None)


def anchor_of_method(page, text):
    """Returns the anchor for a link whose text names a method, such as `RaftNode.propose`."""
    method = re.search(r"[`.]([a-z]\w*)(\(.*\))?`", text)
    anchor = method and re.search(rf'id="({method[1]}\([^"]*)"', page.read_text("utf-8"))
    return "#" + quote(anchor[1]) if anchor else ""


def url_of_sources():
    repository = ElementTree.parse(ROOT / "pom.xml").findtext("{*}scm/{*}url")
    return os.environ.get("SOURCES_URL") or repository + "/blob/main"
