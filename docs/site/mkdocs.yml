site_name: Trainyard
docs_dir: ..
site_dir: ../../target/site
dev_addr: 127.0.0.1:8001
strict: true
# The pages then also open from the disk, without a server.
use_directory_urls: false
exclude_docs: |
  /site/*
  !/site/tables.css
  /pictures/make
not_in_nav: /decisions/
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: readthedocs
  # It would be loaded from another site.
  highlightjs: false
extra_css: [site/tables.css]
hooks: [hooks.py]
markdown_extensions:
  - toc:
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          paths: [../../worker-node/client-python/src]
          options:
            filters: ["!^_"]
            members_order: source
            show_if_no_docstring: true
            show_root_toc_entry: false
            show_signature_annotations: true
            show_source: false

nav:
  - README.md
  - Guides:
      - guide/first-steps.md
      - guide/tables.md
      - guide/texts.md
      - guide/pictures.md
      - guide/objects.md
      - guide/sounds.md
      - guide/recordings.md
      - guide/forecasts.md
      - guide/results.md
      - guide/improving.md
      - guide/time.md
      - guide/networks.md
      - guide/inside-a-network.md
      - guide/own-code.md
      - guide/ranks.md
      - guide/control-center.md
  - Reference:
      - reference/commands.md
      - reference/options.md
      - reference/settings.md
      - reference/layers.md
      - reference/scripts.md
      - reference/ranks.md
      - reference/loggers.md
      - reference/script-findings.md
      - reference/rest-api.md
      - reference/clients.md
      - reference/python.md
      - reference/tables.md
      - reference/pictures.md
      - reference/sounds.md
      - reference/recordings.md
      - reference/forecasts.md
      - reference/labels.md
      - reference/tags.md
      - reference/object-detection.md
      - reference/pretrained.md
      - reference/model-files.md
      - reference/troubleshooting.md
      - reference/limits.md
      - reference/performance.md
      - reference/glossary.md
  - Operate:
      - operate/install.md
      - operate/operations.md
      - operate/backup.md
      - operate/teams.md
      - operate/server.md
      - operate/scale-out.md
      - operate/compose.md
      - operate/monitoring.md
      - operate/reliability.md
      - operate/security.md
      - kafka.md
      - Cassandra.md
      - Redis.md
      - SQLite.md
  - Contribute:
      - contribute/architecture.md
      - contribute/development.md
      - contribute/extending.md
      - contribute/data-formats.md
      - contribute/run-protocol.md
      - contribute/shared-training.md
      - contribute/ranks.md
      - contribute/fault-tests.md
      - decisions/README.md
