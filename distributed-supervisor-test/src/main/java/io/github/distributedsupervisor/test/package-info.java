/**
 * The test kit: tests a supervised child alone, an application without a cluster, or a cluster of real nodes in one JVM.
 *
 * <p>The nodes of a test cluster are real Hazelcast members. Each lies behind a small TCP proxy that can cut it off,
 * because Hazelcast's mock network is not public. The kit uses internals of the core, so both are released together.
 *
 * <h2>Why tests without a cluster run no whole node</h2>
 *
 * <p>{@link io.github.distributedsupervisor.test.ChildProbe} and
 * {@link io.github.distributedsupervisor.test.AutoConfigureTestSupervisor} use the core's classes to host a child, run
 * its turns, and send and receive its durable messages. They replace the coordinator and the way of a call. A whole node
 * on an in-memory transport would need fewer lines, but it does not suit these tests:
 *
 * <ul>
 *   <li>A node finds due messages, idle children and expired ones by polling, and it renews its lease all the time. To
 *       let a day pass, it must run tens of thousands of sweeps, which takes seconds. With rarer sweeps, these things
 *       would happen late. The kit jumps from one deadline to the next, so each happens at its exact time.
 *   <li>A node delivers messages and runs jobs by itself, and cannot go back to an earlier state. The kit waits for the
 *       test, and begins each test with the children and the time of its set-up. A node would need switches for that.
 *   <li>The methods of a node block until other threads have answered. To stay synchronous, each such wait in the core
 *       would need a hook that runs the waiting tasks, and the kit would have to imitate Hazelcast's members, partitions
 *       and map. The core's simulation needs no such hook, because it does not use these methods.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.test;

import org.jspecify.annotations.NullMarked;
