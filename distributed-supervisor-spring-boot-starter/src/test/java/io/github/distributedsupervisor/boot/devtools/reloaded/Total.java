package io.github.distributedsupervisor.boot.devtools.reloaded;

record Total(int value) {}
