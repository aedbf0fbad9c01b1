package io.github.distributedsupervisor.boot;

/**
 * The database has lost changes that it had confirmed, for example by the restore of a backup. Durable children
 * continue from what the database has.
 *
 * @param supervisor the name of the supervisor
 * @param problem what has shown it and what to do, as a text for operators
 */
public record StoreWentBackEvent(String supervisor, String problem) {}
