/** What operators see of entities, and what a purge does with their events and messages. */
@NullMarked
package io.github.distributedsupervisor.boot.operations;

import org.jspecify.annotations.NullMarked;
