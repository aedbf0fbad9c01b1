package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A step at which the move of a child waits, so that a test can kill a node at that moment. */
interface MoveStep {

    /** In the order of a move. */
    static List<MoveStep> all() {
        return List.of(
                new InChild(FaultPoint.STOPPING),
                new InChild(FaultPoint.STOPPED),
                new InChild(FaultPoint.CAPTURING),
                new InWrite("RELEASED"),
                new InWrite("STARTING"),
                new InChild(FaultPoint.STARTING),
                new InChild(FaultPoint.STARTED),
                new InWrite("RUNNING"));
    }

    /** From now on this child waits at the step. */
    void hold(DatabaseCluster cluster, String child) throws IOException, InterruptedException;

    boolean isReached(DatabaseCluster cluster) throws IOException, InterruptedException;

    void release(DatabaseCluster cluster) throws IOException, InterruptedException;

    /** The child's own code waits, on a node that was told to watch. */
    record InChild(FaultPoint point) implements MoveStep {

        @Override
        public void hold(DatabaseCluster cluster, String child) throws IOException {
            Files.deleteIfExists(file(cluster, FaultPoints.REACHED));
            Files.move(
                    Files.writeString(file(cluster, "draft"), point + " " + child), file(cluster, FaultPoints.ARMED));
        }

        @Override
        public boolean isReached(DatabaseCluster cluster) {
            return Files.exists(file(cluster, FaultPoints.REACHED));
        }

        @Override
        public void release(DatabaseCluster cluster) throws IOException {
            Files.delete(file(cluster, FaultPoints.ARMED));
        }

        private static Path file(DatabaseCluster cluster, String name) {
            return cluster.processes.directory().resolve(name);
        }
    }

    /**
     * A trigger of PostgreSQL holds the statement that gives the child's row this phase. Afterwards the statement
     * commits, even if its node is dead.
     */
    record InWrite(String phase) implements MoveStep {

        @Override
        public void hold(DatabaseCluster cluster, String child) throws IOException, InterruptedException {
            cluster.database.execute("""
                    set client_min_messages = error;
                    create table if not exists held (child text, phase text);
                    create or replace function hold() returns trigger language plpgsql as $$
                    begin
                      while exists (select from held where child = new.child_name and phase = new.phase) loop
                        perform pg_sleep(0.05);
                      end loop;
                      return null;
                    end $$;
                    create or replace trigger hold after update on supervised_child
                      for each row when (new.phase <> old.phase) execute function hold();
                    insert into held values ('%s', '%s');
                    """.formatted(child, phase));
        }

        @Override
        public boolean isReached(DatabaseCluster cluster) throws IOException, InterruptedException {
            return cluster.database.number("select count(*) from pg_stat_activity where wait_event = 'PgSleep'") > 0;
        }

        @Override
        public void release(DatabaseCluster cluster) throws IOException, InterruptedException {
            cluster.database.execute("delete from held");
        }
    }
}
