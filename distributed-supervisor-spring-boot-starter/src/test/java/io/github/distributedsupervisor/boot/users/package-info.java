/** The user that entities and durable listeners see. */
@NullMarked
package io.github.distributedsupervisor.boot.users;

import org.jspecify.annotations.NullMarked;
