/** Lets the test kit find children and messages without looking at all of them. */
@NullMarked
package io.github.distributedsupervisor.test.internal.index;

import org.jspecify.annotations.NullMarked;
