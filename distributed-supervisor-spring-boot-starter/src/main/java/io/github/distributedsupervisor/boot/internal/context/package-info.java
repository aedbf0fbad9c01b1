/** Carries the user of Spring Security from a caller to the child, without the credentials. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.context;

import org.jspecify.annotations.NullMarked;
