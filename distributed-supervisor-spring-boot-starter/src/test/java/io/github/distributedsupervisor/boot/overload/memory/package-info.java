@NullMarked
package io.github.distributedsupervisor.boot.overload.memory;

import org.jspecify.annotations.NullMarked;
