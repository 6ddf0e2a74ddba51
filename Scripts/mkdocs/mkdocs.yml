# Scripts/site builds the site. hooks.py takes the navigation from docs/README.md.
site_name: Loupe
site_description: A terminal workbench with eight databases
docs_dir: ../../docs
site_dir: ../../.build/site
use_directory_urls: false
hooks: [hooks.py]
extra_css: [manual.css]

theme:
  name: material
  font: false # Use the reader's fonts, so that the site fetches nothing from other hosts.
  icon:
    logo: material/magnify
  features: [navigation.footer, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: black
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black

validation:
  links:
    absolute_links: warn
    anchors: warn
    unrecognized_links: warn

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - pymdownx.tasklist
  - toc:
      permalink: true
      # The same anchors as on code hosts.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
