/** A web application like that of README, with a plain endpoint that does not use the library. */
@NullMarked
package io.github.distributedsupervisor.multijvm.shop;

import org.jspecify.annotations.NullMarked;
