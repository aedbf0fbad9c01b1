/** The guide's fragments in one application. */
@NullMarked
package io.github.distributedsupervisor.boot.pages.gateway;

import org.jspecify.annotations.NullMarked;
