# SPDX-License-Identifier: Apache-2.0
"""Converts GitHub's Markdown, in which the pages are written, to the dialect of MkDocs.

That dialect needs a blank line around each list, table and block of code, and four spaces for each level of a list.
"""

import re

MARKER = re.compile(r"([-*]|\d+\.) +")


def on_page_markdown(markdown, **_):
    return "\n".join(convert(markdown.splitlines()))


def convert(lines):
    result = []
    while lines:
        if lines[0].startswith("```"):
            end = end_of(lines, lambda line: not line.startswith("```")) + 1
            result += ["", *lines[:end], ""]
        elif lines[0].startswith("|"):
            end = end_of(lines, lambda line: line.startswith("|"))
            result += ["", *map(convert_row, lines[:end]), ""]
        elif marker := MARKER.match(lines[0]):
            width = marker.end()
            end = end_of(lines, lambda line: not line[:width].strip())
            first, *rest = convert([line[width:] for line in lines[:end]])
            result += ["", marker[0] + first, *("    " + line for line in rest)]
        else:
            end = 1
            result.append(lines[0])
        lines = lines[end:]
    return result


def end_of(lines, continues):
    """Returns the number of lines of the block that the first line begins."""
    return next((i for i in range(1, len(lines)) if not continues(lines[i])), len(lines))


def convert_row(row):
    """Removes the backslash that only GitHub needs before a bar in code."""
    return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row)
