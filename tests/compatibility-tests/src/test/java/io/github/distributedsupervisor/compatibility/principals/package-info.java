/** A JPA entity as the principal of a user. */
@NullMarked
package io.github.distributedsupervisor.compatibility.principals;

import org.jspecify.annotations.NullMarked;
