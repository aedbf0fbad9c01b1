package io.github.distributedsupervisor.compatibility.jpa;

import io.github.distributedsupervisor.RequestKey;

interface Account {

    long deposit(@RequestKey String key, long amount);

    long balance();
}
