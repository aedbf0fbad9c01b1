/** A shop whose children commit their SQL together with their state, with Spring Data JPA on PostgreSQL. */
@NullMarked
package io.github.distributedsupervisor.compatibility.transactions;

import org.jspecify.annotations.NullMarked;
