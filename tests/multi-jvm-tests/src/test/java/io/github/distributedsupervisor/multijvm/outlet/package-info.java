/** An application that is deployed in two builds. The test compiles the entity and the {@code Edition} of each. */
@NullMarked
package io.github.distributedsupervisor.multijvm.outlet;

import org.jspecify.annotations.NullMarked;
