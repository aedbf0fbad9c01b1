/** The list of active nodes in the application's database, and the rules by which it changes. */
@NullMarked
package io.github.distributedsupervisor.internal.group;

import org.jspecify.annotations.NullMarked;
