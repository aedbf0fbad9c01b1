/** The fragments of code that the pages show. {@code PagesTest} fails if a page shows lines that no source has. */
@NullMarked
package io.github.distributedsupervisor.boot.pages;

import org.jspecify.annotations.NullMarked;
