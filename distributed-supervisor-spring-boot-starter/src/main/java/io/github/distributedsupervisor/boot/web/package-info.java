/** Helpers for controllers. They need Reactor and {@code spring-web}, and work in Spring MVC and WebFlux. */
@NullMarked
package io.github.distributedsupervisor.boot.web;

import org.jspecify.annotations.NullMarked;
