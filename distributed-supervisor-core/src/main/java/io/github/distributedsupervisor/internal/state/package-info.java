/** The state of one child: how it is kept in a record, restored after its class has changed, and saved in order. */
@NullMarked
package io.github.distributedsupervisor.internal.state;

import org.jspecify.annotations.NullMarked;
