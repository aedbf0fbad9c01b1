package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the test kit's database in memory, and with the proxies of the JDK. */
@Tag("slow")
class MarketInTheKitTest extends ListenerContract {

    @Override
    List<String> setUp() {
        return List.of(Clusters.h2().get(0), "spring.aop.proxy-target-class=false");
    }

    @Test
    void aListenerLeavesANodeThatHasLostTheDatabase() {
        List<String> mailed = listenerDoes(text -> {});
        publish(0, letter("before"));
        cluster.awaitMessages();
        int host = supervisor.whereis("mail:events").orElseThrow().node().local() ? 0 : 1;

        cluster.database().makeUnavailableFor(host);
        try {
            publish(1 - host, letter("meanwhile"));
            Clusters.await().until(() -> mailed.contains("meanwhile"));
        } finally {
            cluster.database().makeAvailable();
        }
    }
}
