# SPDX-License-Identifier: Apache-2.0
"""Builds the index of the search from the theme's sections, the rows of some tables, and the Javadoc.

An entry has these fields of plain text, which search/ranking.js weighs:
  title, text, code  the heading, the prose and the code blocks
  alias              the name of a finding's alert, or of a setting as a property
  name               the name of a member with its class, which only a whole query can match
  page               the title of the entry's page
  links              the texts of the manual's links to the entry
  topics             the symptoms and the topics in the tables that lead to the entry
  messages           the messages that the section quotes
"""

import json
import logging
import re
from collections import defaultdict
from html import unescape
from pathlib import Path
from urllib.parse import quote, urljoin

from mkdocs.plugins import event_priority

# The weight of an entry, by the first pattern that fits the beginning of its address. The guides have the weight 1.
BOOSTS = {
    r"api/io/quorate/(message|testing/contract|testing/history)/": 0.3,
    r"api/": 0.45,
    r"design/|contribute/|spec/|CONTRIBUTING|benchmark|manual.html(?!#artifacts)": 0.35,
    r"examples.html#": 0.5,
    r"CHANGELOG.html#|operate/early-previews": 0.2,
    r"understand/(exceptions|differences)|tutorial|compatibility": 0.85,
    r".*#(setting|property|meter|symptom|term)-": 0.9,
    r"[^#]*$": 1.1,  # the top of a page
}

# The prefixes of the settings as properties, by the anchors of their sections.
PREFIXES = {"snapshotpolicybuilder": "snapshots.", "nettytransportbuilder": "transport.", "tls": "transport.tls."}

TABLE_OF_NAMES = re.compile(
    r"(?s)<tr>\s*<th>(setting|property|meter|symptom|alert|term)</th>\s*"
    r"<th>(?:default|type|where to look|meaning)</th>.*?</table>"
)
TABLE_OF_LINKS = re.compile(r"(?s)<th>(?:where to look|topic)</th>.*?</table>")
ROW = re.compile(r"(?s)<tr>(\s*<td>(.*?)</td>(.*?)</tr>)")
LINK = re.compile(r'(?s)<a href="([^"]+)">(.*?)</a>')
QUOTED_MESSAGES = re.compile(r'<h3 id="([^"]+)">.*\n<blockquote>((?s:.*?))</blockquote>')
CODE_BLOCK = re.compile(r"(?s)<pre\b.*?</pre>")
DESCRIPTION = re.compile(r'(?s)<section class="(?:class|package)-description".*?(<div class="block">.*?)</section>')
MEMBER = re.compile(r'(?s)<section class="detail" id="([^"]+)">\s*<h3[^>]*>(.*?)</h3>(.*?)</section>')

log = logging.getLogger("mkdocs.hooks.search_index")
rows = {}
links = defaultdict(set)
topics = defaultdict(set)
messages = {}


def on_pre_build(**_):
    for collected in (rows, links, topics, messages):
        collected.clear()


def on_page_content(html, page, **_):
    collect_links(html, page)
    for anchor, quoted in QUOTED_MESSAGES.findall(html):
        messages[f"{page.url}#{anchor}"] = plain(quoted)
    return add_rows(html, page)


def collect_links(html, page):
    """Notes what a page calls the sections to which it links, because those are often the words of a reader."""
    for target, text in LINK.findall(html):
        links[urljoin(page.url, target)].add(plain(text).lower())
    for _, first, rest in ROW.findall("".join(TABLE_OF_LINKS.findall(html))):
        targets, topic = (first, rest) if LINK.search(first) else (rest, first)
        for target, _ in LINK.findall(targets):
            topics[urljoin(page.url, target)].add(plain(topic))


def add_rows(html, page):
    """Makes an entry of each row that names a thing, which would otherwise be lost in a long section."""

    def with_anchor(row, table):
        kind = table[1]
        section = html[: table.start()].rpartition('<h2 id="')[2].partition('"')[0]
        name = plain(row[2])
        anchor = kind + "-" + re.sub(r"\W+", "-", name).strip("-")
        while f"{page.url}#{anchor}" in rows:
            anchor += "_"
        location = f"{page.url}#{anchor}"
        rows[location] = entry(location, row[2], row[3])
        if section in PREFIXES:
            rows[location]["alias"] = PREFIXES[section] + name
        return f'<tr id="{anchor}">{row[1]}'

    return TABLE_OF_NAMES.sub(lambda table: ROW.sub(lambda row: with_anchor(row, table), table[0]), html)


@event_priority(-100)  # The theme must have written the index.
def on_post_build(config):
    site = Path(config.site_dir)
    file = site / "search/search_index.json"
    index = json.loads(file.read_text("utf-8"))
    sections = [entry(each["location"], each["title"], each["text"]) for each in index["docs"]]
    javadoc = [each for page in sorted(site.glob("api/io/**/*.html")) for each in javadoc_entries(page, site)]
    if not rows or not topics or not any(each["title"] == "propose" for each in javadoc):
        log.warning("the search lacks the tables or the Javadoc, whose HTML may have changed")

    index["docs"] = [*sections, *rows.values(), *javadoc]
    alerts = re.findall(r"alert: (\w+)", (site / "operate/prometheus-alerts.yml").read_text("utf-8"))
    titles = {each["location"]: each["title"] for each in index["docs"]}
    for each in index["docs"]:
        location = each["location"]
        page, _, anchor = location.partition("#")
        each["page"] = titles[page] if anchor else ""
        each["links"] = ". ".join(sorted(links[location]))
        each["topics"] = ". ".join(sorted(topics[location]))
        each["messages"] = messages.get(location, "")
        each["boost"] = next((boost for pattern, boost in BOOSTS.items() if re.match(pattern, location)), 1)
        alert = "Quorate" + location.removeprefix("operate/troubleshooting.html#").title().replace("-", "")
        if alert in alerts:
            each["alias"] = alert
    file.write_text(json.dumps(index, separators=(",", ":")), "utf-8")


def javadoc_entries(page, site):
    """Yields the comment of a type or a package, its sections, and the members that have a comment of their own."""
    html = add_anchors(page)
    description = DESCRIPTION.search(html)
    if not description:
        return
    location = page.relative_to(site).as_posix()
    name = ".".join(page.parent.relative_to(site / "api").parts) if page.stem == "package-summary" else page.stem
    opening, *sections = re.split(r'(?s)<h2 id="([^"]+)">(.*?)</h2>', description[1])
    yield entry(location, name + " (Javadoc)", opening)
    for anchor, title, text in zip(sections[::3], sections[1::3], sections[2::3]):
        yield entry(f"{location}#{anchor}", title, text)
    for anchor, title, text in MEMBER.findall(html):
        comment = text.partition('<div class="block">')[2]
        is_generated = title in ("equals", "hashCode", "toString", "values", "valueOf") or "record component" in comment
        if comment and not is_generated and "Description copied from" not in comment:
            yield entry(f"{location}#{quote(unescape(anchor))}", title, comment) | {"name": f"{name}.{title}"}


def add_anchors(page):
    """Gives the headings of a page the ids that the javadoc of JDK 17 omits, and returns its HTML."""
    html = re.sub(
        r"<h2>([^<]+)",
        lambda heading: '<h2 id="%s-heading">%s' % (re.sub(r"\W+", "-", heading[1].lower()), heading[1]),
        page.read_text("utf-8"),
    )
    page.write_text(html, "utf-8")
    return html


def entry(location, title, html):
    code = " ".join(CODE_BLOCK.findall(html))
    return {"location": location, "title": plain(title), "text": plain(CODE_BLOCK.sub(" ", html)), "code": plain(code)}


def plain(html):
    return " ".join(unescape(re.sub(r"<[^>]*>", "", html)).split())
