/** Jobs and durable listeners in the beans of Spring Cloud's refresh scope. */
@NullMarked
package io.github.distributedsupervisor.compatibility.refresh;

import org.jspecify.annotations.NullMarked;
