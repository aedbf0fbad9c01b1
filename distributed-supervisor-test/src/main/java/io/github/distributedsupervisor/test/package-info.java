/**
 * The test kit: tests a supervised child alone, or a cluster of real nodes in one JVM.
 *
 * <p>The nodes of the test kit are real Hazelcast members. Each lies behind a small TCP proxy that can cut it off,
 * because Hazelcast's mock network is not public. The kit uses internals of the core, so both are released together.
 */
@NullMarked
package io.github.distributedsupervisor.test;

import org.jspecify.annotations.NullMarked;
