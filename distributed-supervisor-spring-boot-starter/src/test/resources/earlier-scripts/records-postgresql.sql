-- For distributed-supervisor.cluster.records=database. Nodes without that setting keep working with the changed table.
ALTER TABLE supervised_child ADD COLUMN IF NOT EXISTS due_at BIGINT DEFAULT 0 NOT NULL;

-- The condition is always true. It keeps the planner from using this index to find a name.
CREATE INDEX IF NOT EXISTS supervised_child_due
  ON supervised_child (cluster_name, supervisor_name, phase, due_at, child_name) WHERE due_at >= 0;

CREATE INDEX IF NOT EXISTS supervised_child_sleeping
  ON supervised_child (cluster_name, supervisor_name, child_name COLLATE "C", child_type) WHERE phase = 'PASSIVE';
