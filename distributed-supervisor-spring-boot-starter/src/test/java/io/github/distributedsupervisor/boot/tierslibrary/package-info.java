/** Stands for a shared library, whose package is outside that of the application. */
@NullMarked
package io.github.distributedsupervisor.boot.tierslibrary;

import org.jspecify.annotations.NullMarked;
