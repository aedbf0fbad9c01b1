-- Optional, after messages-postgresql.sql. It finds new messages and events without reading those that have failed.
-- Senders wait while the index is built, so add CONCURRENTLY for a large table.
CREATE INDEX IF NOT EXISTS supervised_message_untried
  ON supervised_message (cluster_name, supervisor_name, receiver, id) WHERE due_at = 0 AND failure IS NULL;
