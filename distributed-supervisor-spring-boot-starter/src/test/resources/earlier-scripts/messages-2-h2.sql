-- Follows messages-h2.sql. It finds the delayed messages of a child that is about to expire.
CREATE INDEX IF NOT EXISTS supervised_message_awaited ON supervised_message (receiver, due_at);
