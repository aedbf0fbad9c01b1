CREATE TABLE IF NOT EXISTS supervisor_group (
  cluster_name     VARCHAR(255) NOT NULL,
  supervisor_name  VARCHAR(200) NOT NULL,
  term             BIGINT DEFAULT 0 NOT NULL,
  beat             BIGINT DEFAULT 0 NOT NULL,
  nodes            MEDIUMTEXT NOT NULL,
  wait_millis      BIGINT DEFAULT 0 NOT NULL,
  lease_millis     BIGINT DEFAULT 0 NOT NULL,
  tolerance_millis BIGINT DEFAULT 0 NOT NULL,
  CONSTRAINT supervisor_group_pk PRIMARY KEY (cluster_name, supervisor_name)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS supervisor_member (
  cluster_name   VARCHAR(255) NOT NULL,
  process_id     VARCHAR(64)  NOT NULL,
  hazelcast_name VARCHAR(255) NOT NULL,
  address        VARCHAR(300) NOT NULL,
  seen_at        DATETIME(3)  NOT NULL,
  CONSTRAINT supervisor_member_pk PRIMARY KEY (cluster_name, process_id)
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
