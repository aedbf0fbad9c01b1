package io.github.distributedsupervisor.boot.internal.setup;

/** What a process does in its cluster. */
public enum ProcessRole {

    /** Runs children, jobs and listeners. */
    NODE,

    /** Only calls children, and sends messages and events. */
    CLIENT;

    /** How messages about a client begin. */
    public static final String IS_CLIENT = "distributed-supervisor.role is 'client'";
}
