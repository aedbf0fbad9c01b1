package io.github.distributedsupervisor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Holds requests back until they have all connections. Otherwise each could end before the next one begins. */
public final class FullPool {

    private static final int CONNECTIONS = 10;

    private final CountDownLatch holders = new CountDownLatch(CONNECTIONS);

    /** Called by a request that has a connection. */
    public void awaitOtherHolders() {
        holders.countDown();
        try {
            assertThat(holders.await(1, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
