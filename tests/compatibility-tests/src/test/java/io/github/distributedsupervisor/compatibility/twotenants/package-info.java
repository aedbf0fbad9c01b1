/** An application with two tenants on two nodes. It has a package of its own, because it scans that for its entities. */
@NullMarked
package io.github.distributedsupervisor.compatibility.twotenants;

import org.jspecify.annotations.NullMarked;
