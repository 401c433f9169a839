-- The tables that came after format 1. This runs at each start.

-- Format 9. The item is the last column of a table with row ids, so that a list reads no pictures.
CREATE TABLE IF NOT EXISTS run_media (
  run_id TEXT, name TEXT, step INTEGER, batch INTEGER, place INTEGER,
  kind TEXT NOT NULL, bytes INTEGER NOT NULL, item TEXT NOT NULL,
  PRIMARY KEY (run_id, name, step, batch, place));

-- Format 9. Derived from run_metrics, so no copy has its rows.
CREATE TABLE IF NOT EXISTS run_series (
  run_id TEXT, name TEXT, attempt INTEGER, part INTEGER, content BLOB NOT NULL,
  PRIMARY KEY (run_id, name, attempt, part));
