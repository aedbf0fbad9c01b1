-- Follows messages-postgresql.sql. It finds the delayed messages of a child that is about to expire.
-- Senders wait while the index is built, so add CONCURRENTLY for a large table.
CREATE INDEX IF NOT EXISTS supervised_message_awaited
  ON supervised_message (receiver) WHERE due_at > 0;
