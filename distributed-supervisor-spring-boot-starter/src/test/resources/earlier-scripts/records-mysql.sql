-- For distributed-supervisor.cluster.records=database, also on MariaDB. Nodes without that setting keep working with the changed table.
ALTER TABLE supervised_child
  ADD COLUMN due_at BIGINT DEFAULT 0 NOT NULL,
  ADD INDEX supervised_child_due (phase, cluster_name, supervisor_name, due_at, child_name);
