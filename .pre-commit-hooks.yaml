- id: tequio-data-check
  name: tequio data check
  description: Say what is wrong in tables (rows, cells, rules, personal data) before they are committed.
  entry: tequio data check
  language: python
  files: (?i)(\.(csv|tsv|psv|xlsx|xls|ods|ndjson|jsonl|geojson)(\.(gz|bz2|xz|zst))?|(^|/)datapackage\.json)$
  # One process for all files: one report, and the memory of one table at a time.
  require_serial: true
