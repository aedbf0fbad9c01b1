/** The guide's fragments in one application. */
@NullMarked
package io.github.distributedsupervisor.boot.pages.shop;

import org.jspecify.annotations.NullMarked;
