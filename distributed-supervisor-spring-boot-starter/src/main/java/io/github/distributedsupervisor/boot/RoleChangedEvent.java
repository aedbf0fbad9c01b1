package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.operations.NodeRole;

/**
 * This node has become active or a standby, waits, or is cut off. Published only in the database set-up.
 *
 * @param supervisor the name of the supervisor
 * @param role the new role, with its reason
 */
public record RoleChangedEvent(String supervisor, NodeRole role) {}
