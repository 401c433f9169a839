-- The columns and keys of the tables. CassandraSchema adds the keyspace, the id and the options.

CREATE TABLE blobs (
  id text PRIMARY KEY,
  kind text,
  codec text,
  raw_bytes bigint,
  stored_bytes bigint,
  parts int,
  under_replicated boolean,
  stored_at timestamp,
  attributes map<text, text>);

CREATE TABLE blob_parts (
  blob_id text,
  part int,
  bytes blob,
  crc32c int,
  PRIMARY KEY (blob_id, part));

CREATE TABLE under_replicated (
  yard text,
  kind text,
  id text,
  since timestamp,
  PRIMARY KEY (yard, kind, id));

CREATE TABLE datasets (
  yard text,
  id text,
  name text,
  description text,
  sources set<text>,
  PRIMARY KEY (yard, id));

CREATE TABLE embeddings (
  chunk_id text,
  embedding text,
  first_item int,
  items int,
  worker text,
  bytes blob,
  crc32c int,
  PRIMARY KEY (chunk_id, embedding, first_item, items));

CREATE TABLE run_metrics (
  run_id text,
  attempt int,
  sequence bigint,
  point text,
  PRIMARY KEY (run_id, attempt, sequence));

CREATE TABLE run_metric_samples (
  run_id text PRIMARY KEY,
  sample blob);

CREATE TABLE run_series (
  run_id text,
  name text,
  attempt int,
  part int,
  content blob,
  PRIMARY KEY (run_id, name, attempt, part));

CREATE TABLE run_logs (
  run_id text,
  attempt int,
  sequence bigint,
  node_id text,
  at timestamp,
  line text,
  PRIMARY KEY (run_id, attempt, sequence, node_id, at));

CREATE TABLE run_media (
  run_id text,
  name text,
  step bigint,
  batch_number bigint,
  place int,
  item text,
  PRIMARY KEY (run_id, name, step, batch_number, place));

CREATE TABLE run_media_entries (
  run_id text,
  name text,
  step bigint,
  batch_number bigint,
  place int,
  kind text,
  bytes int,
  PRIMARY KEY (run_id, name, step, batch_number, place));

CREATE TABLE predict_tokens (
  yard text,
  hash text,
  description text,
  revoked boolean,
  PRIMARY KEY (yard, hash));
