/**
 * The parts that all other classes of one instance share: the child's object, its thread, the link to its host, and the
 * reason for its end. {@code InstanceParts} bundles them.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.instance;

import org.jspecify.annotations.NullMarked;
