# .ci/manual builds this site. hooks.py takes its pages and its navigation from operator/docs/README.md.
site_name: Hamstring
docs_dir: assets
site_dir: ../../target/manual
hooks: [hooks.py]
watch: [../../operator/docs, ../../README.md]
# Pages keep their folders, so the addresses of pictures in HTML stay right.
use_directory_urls: false
extra_css: [manual.css]

theme:
  name: material
  logo: helm/icon.svg
  favicon: helm/icon.svg
  # The site loads nothing from other servers.
  font: false
  features: [navigation.tabs, navigation.footer, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme)"}
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}

plugins:
  # A search for deadLetterTopic also finds onPoison.deadLetterTopic.
  - search: {separator: '[\s\-,:=\[\]{}()"/]+|\.(?!\d)'}

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

validation:
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
