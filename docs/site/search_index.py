# SPDX-License-Identifier: Apache-2.0
"""Adds the settings, the alerts and the text of the Javadoc to the search, and ranks the guides first."""

import json
import logging
import re
from html import unescape
from pathlib import Path
from urllib.parse import quote

from mkdocs.plugins import event_priority

# The weight of a result, by the beginning of its address. The other pages have the weight 1.
BOOSTS = {
    ("operate/troubleshooting",): 1.3,
    ("api/io/quorate/message/", "api/io/quorate/testing/contract/", "api/io/quorate/testing/history/"): 0.3,
    ("api/",): 0.6,
    ("design/", "contribute/", "spec/", "CONTRIBUTING", "benchmark", "manual"): 0.3,
    ("CHANGELOG", "operate/early-previews"): 0.2,
}

SHORT_SECTION_WORDS = 100

# The prefixes of the settings as properties, by the anchors of their sections.
PREFIXES = {"snapshotpolicybuilder": "snapshots.", "nettytransportbuilder": "transport.", "tls": "transport.tls."}

TABLE_OF_NAMES = re.compile(r"(?s)<tr>\s*<th>(setting|property|meter|symptom)</th>\s*<th>(?:default|type|where to look)</th>.*?</table>")
ROW = re.compile(r"(?s)<tr>(\s*<td>(.*?)</td>(.*?)</tr>)")
DESCRIPTION = re.compile(r'(?s)<section class="(?:class|package)-description".*?(<div class="block">.*?)</section>')
MEMBER = re.compile(r'(?s)<section class="detail" id="([^"]+)">\s*<h3[^>]*>(.*?)</h3>(.*?)</section>')

log = logging.getLogger("mkdocs.hooks.search_index")
rows = {}


def on_pre_build(**_):
    rows.clear()


def on_page_content(html, page, **_):
    """Makes a result of each setting, meter and symptom, which would otherwise be lost in a long section."""

    def with_anchor(row, table):
        kind = table[1]
        section = html[: table.start()].rpartition('<h2 id="')[2].partition('"')[0]
        name = plain(row[2])
        anchor = kind + "-" + re.sub(r"\W+", "-", name).strip("-")
        while f"{page.url}#{anchor}" in rows:
            anchor += "_"
        location = f"{page.url}#{anchor}"
        rows[location] = entry(location, name, row[3])
        # This is the spelling of Prometheus or of Spring.
        spelling = name.replace(".", "_") if kind == "meter" else re.sub(r"(?<=[a-z])(?=[A-Z])", "-", name).lower()
        spelling = PREFIXES.get(section, "") + spelling
        if spelling.lower() != name.lower():
            rows[location]["tags"] = [spelling]
        return f'<tr id="{anchor}">{row[1]}'

    return TABLE_OF_NAMES.sub(lambda table: ROW.sub(lambda row: with_anchor(row, table), table[0]), html)


@event_priority(-100)  # The theme must have written the index.
def on_post_build(config):
    site = Path(config.site_dir)
    file = site / "search/search_index.json"
    index = json.loads(file.read_text("utf-8"))
    javadoc = [each for page in sorted(site.glob("api/io/**/*.html")) for each in javadoc_entries(page, site)]
    if not rows or not any(each["title"] == "propose" for each in javadoc):
        log.warning("the search lacks the settings or the Javadoc, whose HTML may have changed")

    alerts = re.findall(r"alert: (\w+)", (site / "operate/prometheus-alerts.yml").read_text("utf-8"))
    index["docs"] += [*rows.values(), *javadoc]
    # The section "Limits" of the page on maps is about maps. The theme searches this field, but does not show it.
    index["config"]["fields"]["page"] = {"boost": 2.0}
    titles = {each["location"]: each["title"] for each in index["docs"]}
    for each in index["docs"]:
        page, _, anchor = each["location"].partition("#")
        if anchor and not page.startswith("api/"):
            each["page"] = titles[page] + " " + re.sub(r"s\b", "", titles[page])
        each["boost"] = next((boost for pages, boost in BOOSTS.items() if each["location"].startswith(pages)), 1)
        # The theme ignores the length of a section, so a long one would win by having every word somewhere.
        each["boost"] /= max(1, len(each["text"].split()) / SHORT_SECTION_WORDS) ** 0.2
        if "#" not in each["location"]:
            each["boost"] *= 0.6  # The theme counts the top of a page 2.5 times or more.
        alert = "Quorate" + each["location"].removeprefix("operate/troubleshooting.html#").title().replace("-", "")
        if alert in alerts:
            each["tags"] = [alert]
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
            yield entry(f"{location}#{quote(unescape(anchor))}", title, comment)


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
    return {"location": location, "title": plain(title), "text": f"<p>{plain(html)}</p>"}


def plain(html):
    return " ".join(re.sub(r"<[^>]*>", "", html).split())
