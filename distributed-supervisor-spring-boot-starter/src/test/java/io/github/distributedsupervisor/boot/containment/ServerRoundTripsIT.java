package io.github.distributedsupervisor.boot.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.transaction.support.TransactionTemplate;

/** Counts the round trips that the library adds to a transaction of the application. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerRoundTripsIT extends RunningPlant {

    private static final boolean POSTGRES = System.getProperty("postgresql.url") != null;

    private Relay relay;

    @Override
    List<String> database() {
        try {
            relay = new Relay(System.getProperty(POSTGRES ? "postgresql.url" : "mariadb.url"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(
                "spring.datasource.url=" + relay.url(),
                "spring.datasource.username=" + (POSTGRES ? "postgres" : "root"));
    }

    @AfterAll
    @Override
    void stop() {
        super.stop();
        assertThatCode(relay::close).doesNotThrowAnyException();
    }

    /** The heartbeats and sweeps of the node can only add to a count, so the smallest one is exact. */
    private int roundTripsOf(Plant.Step work) throws Exception {
        int least = Integer.MAX_VALUE;
        for (int i = 0; i < 30; i++) {
            int before = relay.roundTrips();
            work.run();
            least = Math.min(least, relay.roundTrips() - before);
        }
        return least;
    }

    /** PostgreSQL needs one for the limits. MySQL needs three for them, two for the savepoint, and one for the row. */
    @Test
    void aCallAddsFewRoundTripsToItsSql() throws Exception {
        TransactionTemplate plain = bean(TransactionTemplate.class);
        int ofService = roundTripsOf(() -> plain.executeWithoutResult(status -> insert()));

        int ofCall = roundTripsOf(() -> machine.transactional(step(this::insert)));

        assertThat(ofCall - ofService).isEqualTo(POSTGRES ? 1 : 6);
        assertThat(rows()).isEqualTo(60);
    }

    /** Only MySQL sends the receipt apart from the row. */
    @Test
    void aNewRequestKeyNeedsNoQuery() throws Exception {
        int ofCall = roundTripsOf(() -> machine.transactional(step(this::insert)));

        int withKey = roundTripsOf(() -> machine.keyed(UUID.randomUUID().toString(), step(this::insert)));

        assertThat(withKey - ofCall).isEqualTo(POSTGRES ? 0 : 1);
    }

    @Test
    void onlyTheTransactionsOfEntitiesAndListenersShowTheirLease() throws Exception {
        String labelled = "select count(*) from supervisor_group where cluster_name like '~leases %' and "
                + (POSTGRES
                        ? "current_setting('application_name') like '% ~lease-' || supervisor_name"
                        : "is_used_lock(concat('~lease-', supervisor_name, '-', connection_id())) is not null");
        List<Integer> seen = new CopyOnWriteArrayList<>();
        Plant.Step look = () -> seen.add(jdbc.queryForObject(labelled, Integer.class));

        machine.transactional(step(look));
        publish("required", step(look));
        Clusters.await().until(() -> seen.size() == 2);
        Plant.STEPS.put("transactional-job", look);
        awaitRun("transactional-job", runNow("transactional-job"));
        look.run();

        assertThat(seen).containsExactly(1, 1, 0, 0);
    }

    /** Without its limit for locks, the commit would wait until its connection gives up, and its outcome would be unknown. */
    @Test
    void aCommitThatWaitsForItsRowIsRolledBack() throws Exception {
        withTheShippedLease(() -> {
            machine.transactional(step(this::insert));
            try (Connection other = bean(DataSource.class).getConnection();
                    PreparedStatement lock = other.prepareStatement(
                            "select 1 from supervised_child"
                                    + " where cluster_name = ? and supervisor_name = 'default' and child_name = ? for update")) {
                other.setAutoCommit(false);
                lock.setString(
                        1,
                        jdbc.queryForObject(
                                "select cluster_name from supervised_child where child_name = ?",
                                String.class,
                                "machine:" + id));
                lock.setString(2, "machine:" + id);
                assertThat(lock.executeQuery().next()).isTrue();

                assertThatThrownBy(() -> machine.transactional(step(this::insert)))
                        .isInstanceOf(RetryLaterException.class);
                other.rollback();
            }

            assertThat(rows()).isOne();
        });
    }

    @Test
    void aCommitThatATestFailsIsNotSentWithTheRow() throws Exception {
        machine.transactional(step(this::insert));
        cluster.failNextCommit("machine:" + id);

        assertThatThrownBy(() -> machine.transactional(step(this::insert))).hasMessageContaining("failed this commit");

        assertThat(rows()).isOne();
    }
}
