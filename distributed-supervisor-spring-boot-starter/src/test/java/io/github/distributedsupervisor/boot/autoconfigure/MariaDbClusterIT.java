package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.records.LeaseStore;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Needs a throw-away MariaDB in {@code -Dmariadb.url}. {@code .ci/mariadb} starts one. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbClusterIT extends ClusterServerContract {

    @Override
    TestDatabase database() {
        return TestDatabase.mariadb();
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "allowMultiQueries=false, 2", "useServerPrepStmts=true, 4"})
    void renewalIsOneRoundTripUnlessTheUrlPreventsIt(String option, int most) throws IOException {
        try (Relay relay = new Relay(database().url())) {
            String url = relay.url() + (relay.url().contains("?") ? "&" : "?") + option;
            runner().withPropertyValues("spring.datasource.url=" + url).run(context -> {
                LeaseStore leases = databaseOf(context).openLeases();
                leases.begin(LeaseStoreContract.lease(ONE, 0));
                int least = Integer.MAX_VALUE; // the application's pool may still be logging in
                for (int beat = 1; beat <= 50; beat++) {
                    int before = relay.roundTrips();
                    assertThat(leases.renew(LeaseStoreContract.lease(ONE, beat)).leases())
                            .containsExactly(LeaseStoreContract.lease(ONE, beat));
                    least = Math.min(least, relay.roundTrips() - before);
                }
                assertThat(least).isLessThanOrEqualTo(most);
            });
        }
    }

    @Test
    void readOnlyServerRenewsNoLeaseEvenForAnAdministrator() {
        runner().run(context -> {
            LeaseStore leases = databaseOf(context).openLeases();
            leases.begin(LeaseStoreContract.lease(ONE, 1));
            database().sql().execute("SET GLOBAL read_only = 1");
            try {
                assertThatThrownBy(() -> leases.renew(LeaseStoreContract.lease(ONE, 2)))
                        .hasMessageContaining("read-only");
            } finally {
                database().sql().execute("SET GLOBAL read_only = 0");
            }
        });
    }
}
