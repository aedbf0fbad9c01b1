-- For durable messages and listeners, also on MariaDB. Keep the engine, the collation and the names of the indexes.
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
  INDEX supervised_message_awaited (receiver, due_at),
  INDEX supervised_message_failed (failure(1))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
