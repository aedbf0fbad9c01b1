-- The tables of distributed-supervisor. The script creates only what is missing, so it also upgrades those of earlier releases.

CREATE TABLE IF NOT EXISTS supervised_child (
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  child_name      VARCHAR(200) NOT NULL,
  child_type      VARCHAR(255) NOT NULL,
  phase           VARCHAR(20)  NOT NULL,
  removed         BOOLEAN      NOT NULL,
  incarnation     BIGINT       NOT NULL,
  revision        BIGINT       NOT NULL,
  updated_at      TIMESTAMP    NOT NULL,
  content         BINARY LARGE OBJECT NOT NULL,
  due_at          BIGINT       DEFAULT 0 NOT NULL,
  CONSTRAINT supervised_child_pk PRIMARY KEY (cluster_name, supervisor_name, child_name)
);

-- A table of an earlier release may lack this column.
ALTER TABLE supervised_child ADD COLUMN IF NOT EXISTS due_at BIGINT DEFAULT 0 NOT NULL;

CREATE INDEX IF NOT EXISTS supervised_child_due ON supervised_child (phase, cluster_name, supervisor_name, due_at, child_name);

CREATE TABLE IF NOT EXISTS supervisor_group (
  cluster_name     VARCHAR(255) NOT NULL,
  supervisor_name  VARCHAR(200) NOT NULL,
  term             BIGINT DEFAULT 0 NOT NULL,
  beat             BIGINT DEFAULT 0 NOT NULL,
  nodes            CHARACTER VARYING NOT NULL,
  wait_millis      BIGINT DEFAULT 0 NOT NULL,
  lease_millis     BIGINT DEFAULT 0 NOT NULL,
  tolerance_millis BIGINT DEFAULT 0 NOT NULL,
  CONSTRAINT supervisor_group_pk PRIMARY KEY (cluster_name, supervisor_name)
);

CREATE TABLE IF NOT EXISTS supervisor_member (
  cluster_name   VARCHAR(255) NOT NULL,
  process_id     VARCHAR(64)  NOT NULL,
  hazelcast_name VARCHAR(255) NOT NULL,
  address        VARCHAR(300) NOT NULL,
  seen_at        TIMESTAMP WITH TIME ZONE NOT NULL,
  CONSTRAINT supervisor_member_pk PRIMARY KEY (cluster_name, process_id)
);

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
  content         BINARY LARGE OBJECT NOT NULL,
  event_key       BIGINT,
  message_name    VARCHAR(64)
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
