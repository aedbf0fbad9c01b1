package io.github.distributedsupervisor.sample.trading;

record Traded(String portfolio, long number) {}
