package com.example.gateway;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Watch;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.springframework.stereotype.Component;

/** Knows on each replica which chargers are connected, and to which replica. */
@Component
class OnlineChargers implements AutoCloseable {

    private final Map<String, String> nodes = new ConcurrentSkipListMap<>();
    private final Watch watch;

    OnlineChargers(DistributedSupervisor supervisor) {
        watch = supervisor.watchPrefix(
                "charger:",
                change -> nodes.compute(change.name(), (name, old) -> change.isPresent() ? change.node() : null));
    }

    Map<String, String> nodes() {
        return nodes;
    }

    @Override
    public void close() {
        watch.close();
    }
}
