/** Starts applications as processes, each with the libraries that its test chooses. */
@NullMarked
package io.github.distributedsupervisor.compatibility;

import org.jspecify.annotations.NullMarked;
