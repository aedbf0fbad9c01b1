/** Tenants and auditing with JPA. */
@NullMarked
package io.github.distributedsupervisor.compatibility.tenants;

import org.jspecify.annotations.NullMarked;
