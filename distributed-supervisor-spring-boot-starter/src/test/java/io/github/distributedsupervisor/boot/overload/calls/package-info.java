@NullMarked
package io.github.distributedsupervisor.boot.overload.calls;

import org.jspecify.annotations.NullMarked;
