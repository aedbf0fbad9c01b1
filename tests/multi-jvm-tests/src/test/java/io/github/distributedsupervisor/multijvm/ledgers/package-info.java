/** An application with tenants and users that follows the docs of 0.7.0. */
@NullMarked
package io.github.distributedsupervisor.multijvm.ledgers;

import org.jspecify.annotations.NullMarked;
