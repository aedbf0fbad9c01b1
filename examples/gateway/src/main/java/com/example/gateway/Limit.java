package com.example.gateway;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;

/** The current that a site has left for its chargers. */
public record Limit(int amperes) {

    static Topic<Limit> topicOf(String site, DistributedSupervisor supervisor) {
        return supervisor.topic("limits/" + site, Limit.class);
    }
}
