@NullMarked
package io.github.distributedsupervisor.boot.probes.jobs;

import org.jspecify.annotations.NullMarked;
