/** Compares existing children with the declarations and templates of all nodes. */
@NullMarked
package io.github.distributedsupervisor.internal.declarations;

import org.jspecify.annotations.NullMarked;
