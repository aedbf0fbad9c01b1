/** Compares Spring's features on a child with the same features on a plain bean. */
@NullMarked
package io.github.distributedsupervisor.boot.features;

import org.jspecify.annotations.NullMarked;
