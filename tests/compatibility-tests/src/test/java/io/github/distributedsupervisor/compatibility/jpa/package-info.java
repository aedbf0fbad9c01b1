/** An application with JPA, whose children have transactional methods. */
@NullMarked
package io.github.distributedsupervisor.compatibility.jpa;

import org.jspecify.annotations.NullMarked;
