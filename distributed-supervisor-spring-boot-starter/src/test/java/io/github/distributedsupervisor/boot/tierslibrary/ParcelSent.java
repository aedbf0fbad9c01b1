package io.github.distributedsupervisor.boot.tierslibrary;

/** An event that only a listener's parameter makes known to the supervisor. */
public record ParcelSent(String code) {}
