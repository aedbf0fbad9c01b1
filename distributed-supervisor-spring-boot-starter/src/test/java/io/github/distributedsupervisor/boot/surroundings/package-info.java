/** The clocks and the database change under running nodes. */
@NullMarked
package io.github.distributedsupervisor.boot.surroundings;

import org.jspecify.annotations.NullMarked;
