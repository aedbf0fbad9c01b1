package io.github.distributedsupervisor.compatibility.jpa;

import java.util.List;

interface Cart {

    enum Fault {
        DUPLICATE_AT_FLUSH,
        STALE_VERSION,
        DEFERRED_CONSTRAINT,
        LOST_CONNECTION
    }

    enum Kept {
        ENTITY,
        COLLECTION,
        PROXY,
        LOADED_PROXY
    }

    void add(String article);

    void checkOut(String article, Fault fault);

    void keep(String article, Kept what);

    List<Object> lines();
}
