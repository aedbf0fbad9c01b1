/** Interfaces that an application can implement: factory, codec, placement, observer. */
@NullMarked
package io.github.distributedsupervisor.spi;

import org.jspecify.annotations.NullMarked;
