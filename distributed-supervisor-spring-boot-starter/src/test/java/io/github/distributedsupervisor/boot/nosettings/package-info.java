/** An application that has only the starter and a data source. */
@NullMarked
package io.github.distributedsupervisor.boot.nosettings;

import org.jspecify.annotations.NullMarked;
