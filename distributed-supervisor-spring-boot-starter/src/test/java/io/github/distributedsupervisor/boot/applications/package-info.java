/** Starts applications for tests. It is a package of its own, because an application scans its package for children. */
@NullMarked
package io.github.distributedsupervisor.boot.applications;

import org.jspecify.annotations.NullMarked;
