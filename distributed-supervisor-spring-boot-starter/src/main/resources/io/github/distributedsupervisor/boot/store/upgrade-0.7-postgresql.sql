-- Upgrades the tables of distributed-supervisor to 0.7.0. Nodes of 0.6.0 can run during and after it.
-- Senders of messages and events wait while it builds the indexes of supervised_message. With millions of rows there, first run
-- its ALTER TABLE alone, and then each CREATE INDEX with CONCURRENTLY. The script skips what exists.

-- Behind a long transaction, the migration fails and can be repeated. Otherwise all senders would queue behind it.
SET LOCAL lock_timeout = '5s';

-- An application without durable messages may lack this table.
CREATE TABLE IF NOT EXISTS supervised_message (
  id              BIGINT GENERATED ALWAYS AS IDENTITY (CACHE 1) PRIMARY KEY,
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  receiver        VARCHAR(200) NOT NULL,
  due_at          BIGINT       NOT NULL, -- 0 when it is due, -1 when it is refused, otherwise the end of its delay
  due_since       BIGINT       NOT NULL,
  attempts        INTEGER      DEFAULT 0 NOT NULL,
  retry_at        BIGINT       DEFAULT 0 NOT NULL,
  failure         VARCHAR(1000),
  content         BYTEA        NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);

-- The keys of events, and the names of delayed events and messages.
-- This comes before the indexes, because taking its lock after theirs could deadlock with a running node.
ALTER TABLE supervised_message ADD COLUMN IF NOT EXISTS event_key BIGINT, ADD COLUMN IF NOT EXISTS message_name VARCHAR(64);

CREATE INDEX IF NOT EXISTS supervised_message_due
  ON supervised_message (cluster_name, supervisor_name, receiver, id) WHERE due_at = 0;

CREATE INDEX IF NOT EXISTS supervised_message_delayed
  ON supervised_message (cluster_name, supervisor_name, due_at) WHERE due_at > 0;

CREATE INDEX IF NOT EXISTS supervised_message_failed
  ON supervised_message (cluster_name, supervisor_name, retry_at) WHERE failure IS NOT NULL;

-- It finds the delayed messages of a child that is about to expire.
CREATE INDEX IF NOT EXISTS supervised_message_awaited
  ON supervised_message (receiver) WHERE due_at > 0;

-- It finds new messages and events without reading those that have failed.
CREATE INDEX IF NOT EXISTS supervised_message_untried
  ON supervised_message (cluster_name, supervisor_name, receiver, id) WHERE due_at = 0 AND failure IS NULL;

-- The sum in the condition keeps the planner on this index.
CREATE INDEX IF NOT EXISTS supervised_message_keyed
  ON supervised_message (cluster_name, supervisor_name, receiver, event_key, id) WHERE due_at + 0 = 0 AND event_key IS NOT NULL;

CREATE INDEX IF NOT EXISTS supervised_message_holding
  ON supervised_message (event_key, id) WHERE retry_at > 0 AND event_key IS NOT NULL;

CREATE INDEX IF NOT EXISTS supervised_message_named
  ON supervised_message (message_name, id) WHERE message_name IS NOT NULL;

-- It finds what a child has sent or published, for its purge. The bytes are the names of the headers !publisher and !sender.
CREATE INDEX IF NOT EXISTS supervised_message_origin
  ON supervised_message ((COALESCE(
    SUBSTRING(content FROM LEAST(
      NULLIF(POSITION(decode('0000000a217075626c6973686572', 'hex') IN content), 0),
      NULLIF(POSITION(decode('000000072173656e646572', 'hex') IN content), 0)) FOR 80),
    CASE WHEN receiver LIKE '%:events' THEN decode('', 'hex') END)));

-- The receipts of request keys. Their times are in epoch milliseconds.
CREATE TABLE IF NOT EXISTS supervised_receipt (
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  child_name      VARCHAR(200) NOT NULL,
  key_hash        BYTEA        NOT NULL,
  expires_at      BIGINT       NOT NULL,
  recent_until    BIGINT       NOT NULL,
  content         BYTEA        NOT NULL,
  CONSTRAINT supervised_receipt_pk PRIMARY KEY (cluster_name, supervisor_name, child_name, key_hash)
);

-- The conditions are always true. They keep the planner from using these indexes to find a key.
CREATE INDEX IF NOT EXISTS supervised_receipt_expiry
  ON supervised_receipt (cluster_name, supervisor_name, expires_at) WHERE expires_at > 0;

CREATE INDEX IF NOT EXISTS supervised_receipt_recent
  ON supervised_receipt (child_name, recent_until) WHERE recent_until > 0;
