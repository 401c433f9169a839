-- Format 1. Released data must stay readable: only add tables and nullable columns.
CREATE TABLE identity (id TEXT NOT NULL);
INSERT INTO identity VALUES (lower(hex(randomblob(16))));

-- The log. Times are milliseconds since 1970.
CREATE TABLE partitions (
  topic TEXT, part INTEGER, first_offset INTEGER NOT NULL, end_offset INTEGER NOT NULL,
  PRIMARY KEY (topic, part)) WITHOUT ROWID;
CREATE TABLE records (
  topic TEXT, part INTEGER, record_offset INTEGER, at INTEGER NOT NULL, key TEXT, header BLOB, value BLOB,
  PRIMARY KEY (topic, part, record_offset)) WITHOUT ROWID;
CREATE TABLE bookmarks (
  reader_group TEXT, topic TEXT, part INTEGER, next_offset INTEGER NOT NULL,
  PRIMARY KEY (reader_group, topic, part)) WITHOUT ROWID;
CREATE TABLE task_readers (part INTEGER PRIMARY KEY, worker TEXT NOT NULL UNIQUE);

-- The bytes of a blob are in a file. written_at is in microseconds.
CREATE TABLE blobs (
  id TEXT PRIMARY KEY, record TEXT NOT NULL, damaged INTEGER NOT NULL, written_at INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX damaged_blobs ON blobs (id) WHERE damaged;
CREATE TABLE embeddings (
  chunk_id TEXT, embedding TEXT, first_item INTEGER, items INTEGER,
  worker TEXT NOT NULL, crc32c INTEGER NOT NULL, bytes BLOB NOT NULL,
  PRIMARY KEY (chunk_id, embedding, first_item, items));

CREATE TABLE datasets (id TEXT PRIMARY KEY, description TEXT NOT NULL);
CREATE TABLE dataset_sources (id TEXT, source TEXT, PRIMARY KEY (id, source)) WITHOUT ROWID;
CREATE TABLE predict_tokens (hash TEXT PRIMARY KEY, description TEXT, revoked INTEGER NOT NULL);

CREATE TABLE run_metrics (
  run_id TEXT, attempt INTEGER, sequence INTEGER, point TEXT NOT NULL,
  PRIMARY KEY (run_id, attempt, sequence)) WITHOUT ROWID;
CREATE TABLE run_metric_samples (run_id TEXT PRIMARY KEY, sample BLOB NOT NULL);
CREATE TABLE run_logs (
  run_id TEXT, attempt INTEGER, sequence INTEGER, node_id TEXT, at INTEGER, line TEXT NOT NULL,
  PRIMARY KEY (run_id, attempt DESC, sequence DESC, node_id, at)) WITHOUT ROWID;
