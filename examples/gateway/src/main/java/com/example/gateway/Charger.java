package com.example.gateway;

import reactor.core.publisher.Mono;

/** What any replica can do with a connected charger. */
public interface Charger {

    /** Sends a command, and returns the charger's answer. */
    Mono<String> ask(String command);

    /** The name under which a charger is registered. */
    static String nameOf(String site, String id) {
        return "charger:" + site + "/" + id;
    }
}
