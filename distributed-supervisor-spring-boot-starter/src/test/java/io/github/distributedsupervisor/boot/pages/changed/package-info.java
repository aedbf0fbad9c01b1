/** The guide's changed classes. */
@NullMarked
package io.github.distributedsupervisor.boot.pages.changed;

import org.jspecify.annotations.NullMarked;
