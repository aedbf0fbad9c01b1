/** Finds the static {@link java.lang.ThreadLocal}s of an application, and carries their values to children. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.threadlocals;

import org.jspecify.annotations.NullMarked;
