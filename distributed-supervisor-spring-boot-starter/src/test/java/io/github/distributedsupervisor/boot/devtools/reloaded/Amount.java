package io.github.distributedsupervisor.boot.devtools.reloaded;

record Amount(int value) {}
