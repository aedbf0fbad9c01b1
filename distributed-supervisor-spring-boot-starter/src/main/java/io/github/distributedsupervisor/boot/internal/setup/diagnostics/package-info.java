/** Explains why an application has not started. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import org.jspecify.annotations.NullMarked;
