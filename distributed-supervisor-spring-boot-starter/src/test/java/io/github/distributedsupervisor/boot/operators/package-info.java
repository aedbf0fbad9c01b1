/** How operators and tests reach the entities of tenants. */
@NullMarked
package io.github.distributedsupervisor.boot.operators;

import org.jspecify.annotations.NullMarked;
