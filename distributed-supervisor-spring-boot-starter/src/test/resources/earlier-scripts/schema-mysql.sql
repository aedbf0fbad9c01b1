CREATE TABLE IF NOT EXISTS supervised_child (
  cluster_name    VARCHAR(255) NOT NULL,
  supervisor_name VARCHAR(200) NOT NULL,
  child_name      VARCHAR(200) NOT NULL,
  child_type      VARCHAR(255) NOT NULL,
  phase           VARCHAR(20)  NOT NULL,
  removed         BOOLEAN      NOT NULL,
  incarnation     BIGINT       NOT NULL,
  revision        BIGINT       NOT NULL,
  updated_at      DATETIME(3)  NOT NULL,
  content         LONGBLOB NOT NULL,
  CONSTRAINT supervised_child_pk PRIMARY KEY (cluster_name, supervisor_name, child_name)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
