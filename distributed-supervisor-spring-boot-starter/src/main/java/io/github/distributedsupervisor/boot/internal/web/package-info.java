/** Turns failed calls into HTTP responses. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.web;

import org.jspecify.annotations.NullMarked;
