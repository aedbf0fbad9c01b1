/** The examples and the migration steps of the guide. */
@NullMarked
package io.github.distributedsupervisor.boot.guide;

import org.jspecify.annotations.NullMarked;
