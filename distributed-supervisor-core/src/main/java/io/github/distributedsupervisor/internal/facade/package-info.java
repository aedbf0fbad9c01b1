/** Answers the public API, with requests to the coordinators and reads of the records. */
@NullMarked
package io.github.distributedsupervisor.internal.facade;

import org.jspecify.annotations.NullMarked;
