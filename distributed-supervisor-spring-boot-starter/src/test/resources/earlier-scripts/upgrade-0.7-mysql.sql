-- Upgrades the tables of distributed-supervisor to 0.7.0. Nodes of 0.6.0 can run during and after it.

-- An application without durable messages may lack this table.
CREATE TABLE IF NOT EXISTS supervised_message (
  id              BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  receiver        VARCHAR(200) NOT NULL,
  due_at          BIGINT       NOT NULL, -- 0 when it is due, -1 when it is refused, otherwise the end of its delay
  due_since       BIGINT       NOT NULL,
  attempts        INTEGER      DEFAULT 0 NOT NULL,
  retry_at        BIGINT       DEFAULT 0 NOT NULL,
  failure         VARCHAR(1000),
  content         LONGBLOB     NOT NULL,
  INDEX supervised_message_due (cluster_name, supervisor_name, due_at, receiver, id),
  INDEX supervised_message_ready (cluster_name, supervisor_name, due_at, retry_at, receiver, id),
  INDEX supervised_message_awaited (receiver, due_at),
  INDEX supervised_message_failed (failure(1))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The keys of events, and the names of delayed events and messages.
ALTER TABLE supervised_message
  ADD COLUMN event_key BIGINT,
  ADD COLUMN message_name VARCHAR(64),
  ADD INDEX supervised_message_keyed (receiver, due_at, event_key, id),
  ADD INDEX supervised_message_holding (event_key, retry_at),
  ADD INDEX supervised_message_named (message_name, id);

-- The receipts of request keys. Their times are in epoch milliseconds.
CREATE TABLE IF NOT EXISTS supervised_receipt (
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  child_name      VARCHAR(200) NOT NULL,
  key_hash        BINARY(16)   NOT NULL,
  expires_at      BIGINT       NOT NULL,
  recent_until    BIGINT       NOT NULL,
  content         BLOB         NOT NULL,
  CONSTRAINT supervised_receipt_pk PRIMARY KEY (cluster_name, supervisor_name, child_name, key_hash),
  INDEX supervised_receipt_expiry (cluster_name, supervisor_name, expires_at),
  INDEX supervised_receipt_recent (child_name, recent_until)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
