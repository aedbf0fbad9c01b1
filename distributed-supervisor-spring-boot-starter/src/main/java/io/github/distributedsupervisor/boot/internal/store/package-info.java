/** The JDBC store, its connections and its tables. Not API. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.store;

import org.jspecify.annotations.NullMarked;
