package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.spi.ChildStore;

/** Creates the store of a supervisor. */
@FunctionalInterface
interface ChildStores {

    ChildStore storeOf(String supervisor);
}
