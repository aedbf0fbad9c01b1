-- For durable messages.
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
