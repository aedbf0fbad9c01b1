-- For durable messages. Their order needs a sequence without a cache. Each leaves a dead row, so vacuum goes by their number.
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

CREATE INDEX IF NOT EXISTS supervised_message_due
  ON supervised_message (cluster_name, supervisor_name, receiver, id) WHERE due_at = 0;

CREATE INDEX IF NOT EXISTS supervised_message_delayed
  ON supervised_message (cluster_name, supervisor_name, due_at) WHERE due_at > 0;

CREATE INDEX IF NOT EXISTS supervised_message_failed
  ON supervised_message (cluster_name, supervisor_name, retry_at) WHERE failure IS NOT NULL;
