-- Upgrades the tables of distributed-supervisor, also on MariaDB, if supervised_child has no column due_at.

ALTER TABLE supervised_child
  ADD COLUMN due_at BIGINT DEFAULT 0 NOT NULL,
  ADD INDEX supervised_child_due (phase, cluster_name, supervisor_name, due_at, child_name);

CREATE TABLE IF NOT EXISTS supervisor_group (
  cluster_name     VARCHAR(255) NOT NULL,
  supervisor_name  VARCHAR(200) NOT NULL,
  term             BIGINT DEFAULT 0 NOT NULL,
  beat             BIGINT DEFAULT 0 NOT NULL,
  nodes            MEDIUMTEXT NOT NULL,
  wait_millis      BIGINT DEFAULT 0 NOT NULL,
  lease_millis     BIGINT DEFAULT 0 NOT NULL,
  tolerance_millis BIGINT DEFAULT 0 NOT NULL,
  CONSTRAINT supervisor_group_pk PRIMARY KEY (cluster_name, supervisor_name)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS supervisor_member (
  cluster_name   VARCHAR(255) NOT NULL,
  process_id     VARCHAR(64)  NOT NULL,
  hazelcast_name VARCHAR(255) NOT NULL,
  address        VARCHAR(300) NOT NULL,
  seen_at        DATETIME(3)  NOT NULL,
  CONSTRAINT supervisor_member_pk PRIMARY KEY (cluster_name, process_id)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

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
  event_key       BIGINT,
  message_name    VARCHAR(64),
  INDEX supervised_message_due (cluster_name, supervisor_name, due_at, receiver, id),
  INDEX supervised_message_ready (cluster_name, supervisor_name, due_at, retry_at, receiver, id),
  INDEX supervised_message_awaited (receiver, due_at),
  INDEX supervised_message_failed (failure(1)),
  INDEX supervised_message_keyed (receiver, due_at, event_key, id),
  INDEX supervised_message_holding (event_key, retry_at),
  INDEX supervised_message_named (message_name, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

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
