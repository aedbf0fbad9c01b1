package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.RequestKey;

interface Stock {

    /** Returns what is left. */
    long take(@RequestKey String request, long count);

    long left();
}
