/** The node that the fault tests start in separate processes, and then kill, pause and cut off. */
@NullMarked
package io.github.distributedsupervisor.multijvm.faults;

import org.jspecify.annotations.NullMarked;
