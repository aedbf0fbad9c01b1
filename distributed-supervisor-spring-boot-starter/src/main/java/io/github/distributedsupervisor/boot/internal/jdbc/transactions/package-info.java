/** Runs the turns of transactional children in Spring's transactions. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import org.jspecify.annotations.NullMarked;
