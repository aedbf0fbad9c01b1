@NullMarked
package io.github.distributedsupervisor.boot.probes;

import org.jspecify.annotations.NullMarked;
