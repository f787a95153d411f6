# SPDX-License-Identifier: Apache-2.0
#
# docs/site/build uses this file. The navigation comes from the tables of docs/README.md.
# There is no repo_url and no font, because the theme would load data from other sites for them.
site_name: Quorate
site_description: An embeddable Raft consensus library for Java
site_url: !ENV [SITE_URL, ""]
copyright: Apache License 2.0
docs_dir: ..
site_dir: ../../target/site
exclude_docs: /site/
use_directory_urls: false

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks:
  - github_markdown.py
  - pages.py

extra_css: [assets/layout.css]

theme:
  name: material
  font: false
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}

plugins: [search]

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # as on GitHub
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
