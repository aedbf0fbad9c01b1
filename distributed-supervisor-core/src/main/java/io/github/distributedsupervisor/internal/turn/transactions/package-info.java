/** What the core needs from the application's transactions. The starter implements it with Spring, and the test kit in memory. */
@NullMarked
package io.github.distributedsupervisor.internal.turn.transactions;

import org.jspecify.annotations.NullMarked;
