package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.ChildId;

/**
 * A child of this node could not read a state. It does not start here without its saved state, which is kept.
 *
 * @param supervisor the name of the supervisor
 * @param id the instance
 * @param type its type
 * @param why what went wrong, and whether the child started
 */
public record ChildStateUnreadableEvent(String supervisor, ChildId id, String type, String why) {}
