/** What several packages of the starter share. Not for applications: it can change with any version. */
@NullMarked
package io.github.distributedsupervisor.boot.internal;

import org.jspecify.annotations.NullMarked;
