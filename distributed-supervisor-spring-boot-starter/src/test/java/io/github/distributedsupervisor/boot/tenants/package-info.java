/** An entity belongs to its tenant. */
@NullMarked
package io.github.distributedsupervisor.boot.tenants;

import org.jspecify.annotations.NullMarked;
