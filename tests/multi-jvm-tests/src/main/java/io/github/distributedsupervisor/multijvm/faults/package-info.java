/**
 * The node that the fault tests start in separate processes, and then kill, pause and cut off.
 *
 * <ul>
 *   <li>Each process logs to its own file, so no fault affects the log.
 *   <li>Each node has a network namespace, and {@code iptables} drops its packets. A proxy would close connections,
 *       which a failing network does not do.
 *   <li>Nodes that stand for different machines have different lock directories, so none can prove the death of
 *       another.
 *   <li>The library contains no hooks for these tests. To be killed at a certain step, a process waits in a test child,
 *       or its write waits in a trigger.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.multijvm.faults;

import org.jspecify.annotations.NullMarked;
