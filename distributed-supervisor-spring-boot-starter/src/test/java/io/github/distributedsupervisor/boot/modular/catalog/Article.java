package io.github.distributedsupervisor.boot.modular.catalog;

public record Article(String name) {}
