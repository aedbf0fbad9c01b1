/** Creates children as Spring beans, and runs their proxies, schedules and listeners. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.children;

import org.jspecify.annotations.NullMarked;
