# The settings of Zensical. build.py adds the address, the navigation and the sections of llms.txt.
site_name: Hedgerow
site_description: A graph database with branches. Let agents and imports change your data, and review their changes before they count.
docs_dir: pages
site_dir: html
extra_css: [site.css]
theme:
  font: false # The site loads nothing from other servers.
  favicon: favicon.svg
  icon: {logo: lucide/sprout}
  features: [content.code.copy, navigation.footer, navigation.prune, navigation.sections, navigation.tabs]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light}
markdown_extensions:
  - sane_lists
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true, toc_depth: 3}
validation: {invalid_links: true, invalid_link_anchors: true}
plugins:
  search: {}
  llmstxt: {}
  mkdocstrings:
    handlers:
      python:
        options:
          docstring_options: {warn_missing_types: false}
          docstring_section_style: list
          filters: ["!^_"]
          members_order: source
          separate_signature: true
          show_root_full_path: false
          show_root_heading: true
          show_signature_annotations: true
          show_source: false
          show_attribute_values: false
          signature_crossrefs: true
