/** The properties, and the error for settings that cannot work. Not API. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.setup;

import org.jspecify.annotations.NullMarked;
