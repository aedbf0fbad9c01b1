/** Keeps the valid record of each child in the map, and a copy in the store if there is one. */
@NullMarked
package io.github.distributedsupervisor.internal.records.memory;

import org.jspecify.annotations.NullMarked;
