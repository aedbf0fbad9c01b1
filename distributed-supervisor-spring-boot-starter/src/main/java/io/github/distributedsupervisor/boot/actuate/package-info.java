/**
 * The actuator endpoint of the supervisor.
 *
 * <p>The console calls the class of the actuator endpoint, so both have the same permissions and answers. It polls,
 * because proxies may hold back server-sent events. It loads no library and has no build step, and so works in closed
 * networks.
 */
@NullMarked
package io.github.distributedsupervisor.boot.actuate;

import org.jspecify.annotations.NullMarked;
