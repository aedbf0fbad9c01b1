@NullMarked
package io.github.distributedsupervisor.boot.probes.workers;

import org.jspecify.annotations.NullMarked;
