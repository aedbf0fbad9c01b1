-- Upgrades the tables of distributed-supervisor to 0.7.0. Nodes of 0.6.0 can run during and after it.

-- An application without durable messages may lack this table.
CREATE TABLE IF NOT EXISTS supervised_message (
  id              BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  receiver        VARCHAR(200) NOT NULL,
  due_at          BIGINT       NOT NULL, -- 0 when it is due, -1 when it is refused, otherwise the end of its delay
  due_since       BIGINT       NOT NULL,
  attempts        INTEGER      DEFAULT 0 NOT NULL,
  retry_at        BIGINT       DEFAULT 0 NOT NULL,
  failure         VARCHAR(1000),
  content         BINARY LARGE OBJECT NOT NULL
);

CREATE INDEX IF NOT EXISTS supervised_message_due ON supervised_message (cluster_name, supervisor_name, due_at, receiver, id);

CREATE INDEX IF NOT EXISTS supervised_message_awaited ON supervised_message (receiver, due_at);

-- The keys of events, and the names of delayed events and messages.
ALTER TABLE supervised_message ADD COLUMN IF NOT EXISTS event_key BIGINT;

ALTER TABLE supervised_message ADD COLUMN IF NOT EXISTS message_name VARCHAR(64);

CREATE INDEX IF NOT EXISTS supervised_message_keyed ON supervised_message (receiver, due_at, event_key, id);

CREATE INDEX IF NOT EXISTS supervised_message_holding ON supervised_message (event_key, retry_at);

CREATE INDEX IF NOT EXISTS supervised_message_named ON supervised_message (message_name, id);

-- The receipts of request keys. Their times are in epoch milliseconds.
CREATE TABLE IF NOT EXISTS supervised_receipt (
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  child_name      VARCHAR(200) NOT NULL,
  key_hash        VARBINARY(16) NOT NULL,
  expires_at      BIGINT       NOT NULL,
  recent_until    BIGINT       NOT NULL,
  content         VARBINARY    NOT NULL,
  CONSTRAINT supervised_receipt_pk PRIMARY KEY (cluster_name, supervisor_name, child_name, key_hash)
);

CREATE INDEX IF NOT EXISTS supervised_receipt_expiry ON supervised_receipt (cluster_name, supervisor_name, expires_at);

CREATE INDEX IF NOT EXISTS supervised_receipt_recent ON supervised_receipt (child_name, recent_until);
