/** An application with amounts of money in a state. */
@NullMarked
package io.github.distributedsupervisor.compatibility.money;

import org.jspecify.annotations.NullMarked;
