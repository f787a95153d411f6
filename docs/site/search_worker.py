# SPDX-License-Identifier: Apache-2.0
"""Replaces the theme's search worker with the one in the folder "search".

The theme's worker ignores the length of a section, knows no synonyms, and shows only one section of each page.
"""

import logging
import re
from pathlib import Path

import mkdocs.contrib.search
from mkdocs.structure.files import File

SCRIPTS = Path(__file__).parent / "search"
LUNR = Path(mkdocs.contrib.search.__file__).parent / "templates/search/lunr.js"  # for its stemmer
WORKER_OF_THEME = re.compile(r"assets/javascripts/workers/search\.\w+\.min\.js")

log = logging.getLogger("mkdocs.hooks.search_worker")


def on_files(files, config):
    for script in (LUNR, *SCRIPTS.glob("*.js")):
        files.append(File.generated(config, "assets/search/" + script.name, abs_src_path=str(script)))


def on_post_page(html, page, **_):
    if not WORKER_OF_THEME.search(html):
        log.warning("%s does not name the theme's search worker, whose address may have changed", page.file.src_uri)
    return with_own_worker(html)


def on_post_template(html, **_):
    return with_own_worker(html)


def with_own_worker(html):
    return WORKER_OF_THEME.sub("assets/search/worker.js", html)
