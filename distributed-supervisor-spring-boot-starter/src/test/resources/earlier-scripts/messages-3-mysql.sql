-- Optional, after messages-mysql.sql. It finds new messages and events without reading those that have failed.
ALTER TABLE supervised_message
  ADD INDEX supervised_message_ready (cluster_name, supervisor_name, due_at, retry_at, receiver, id);
