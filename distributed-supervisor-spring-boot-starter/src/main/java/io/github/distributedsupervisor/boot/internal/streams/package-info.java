/** Lets methods of children return the types of Reactor and Kotlin's flows. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.streams;

import org.jspecify.annotations.NullMarked;
