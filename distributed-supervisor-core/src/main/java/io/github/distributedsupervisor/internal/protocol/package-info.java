/** What nodes send to each other. The bytes are in {@code transport}. */
@NullMarked
package io.github.distributedsupervisor.internal.protocol;

import org.jspecify.annotations.NullMarked;
