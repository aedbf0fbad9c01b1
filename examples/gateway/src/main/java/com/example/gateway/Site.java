package com.example.gateway;

import java.util.Set;
import reactor.core.publisher.Mono;

/** A place with chargers, which share one connection to the grid. */
public interface Site {

    /** The names of its connected chargers. */
    Mono<Set<String>> chargers();
}
