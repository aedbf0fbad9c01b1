-- For distributed-supervisor.cluster.records=database. Nodes without that setting keep working with the changed table.
ALTER TABLE supervised_child ADD COLUMN IF NOT EXISTS due_at BIGINT DEFAULT 0 NOT NULL;

CREATE INDEX IF NOT EXISTS supervised_child_due ON supervised_child (phase, cluster_name, supervisor_name, due_at, child_name);
