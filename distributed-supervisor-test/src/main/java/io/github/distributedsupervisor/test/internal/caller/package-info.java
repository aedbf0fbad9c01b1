/** Separates a turn from the caller on whose thread it runs, and lets it join the transaction of a test. */
@NullMarked
package io.github.distributedsupervisor.test.internal.caller;

import org.jspecify.annotations.NullMarked;
