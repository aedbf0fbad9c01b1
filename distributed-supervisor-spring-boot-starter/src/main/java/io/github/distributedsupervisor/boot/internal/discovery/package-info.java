/** Lets Hazelcast members find each other through the database. Not API. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.discovery;

import org.jspecify.annotations.NullMarked;
