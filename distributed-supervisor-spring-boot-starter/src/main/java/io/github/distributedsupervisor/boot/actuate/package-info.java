/**
 * The actuator endpoint of the supervisor.
 *
 * <p>The console calls the class of the actuator endpoint, so both have the same permissions and answers. It polls,
 * because proxies may hold back server-sent events. It loads no library and has no build step, and so works in closed
 * networks.
 *
 * <p>The page has one model: the last answer of each source, with its age. The headline and each panel are functions of
 * that model, so none of them can show an old answer as a current one.
 */
@NullMarked
package io.github.distributedsupervisor.boot.actuate;

import org.jspecify.annotations.NullMarked;
