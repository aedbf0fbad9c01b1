/** An application with each kind of work that an outage treats differently: an entity, a worker and long jobs. */
@NullMarked
package io.github.distributedsupervisor.multijvm.mailing;

import org.jspecify.annotations.NullMarked;
