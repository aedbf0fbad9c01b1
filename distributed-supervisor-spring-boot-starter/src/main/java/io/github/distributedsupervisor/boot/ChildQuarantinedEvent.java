package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import java.util.List;

/**
 * This node has quarantined a child, because it needed more restarts than allowed, caused two fatal errors, or two nodes died
 * while they ran it. The child does not run until it is released.
 *
 * @param supervisor the name of the supervisor
 * @param id the last instance
 * @param type its type
 * @param failures the crashes or the lost nodes that caused this, oldest first
 */
public record ChildQuarantinedEvent(String supervisor, ChildId id, String type, List<ChildFailure> failures) {}
