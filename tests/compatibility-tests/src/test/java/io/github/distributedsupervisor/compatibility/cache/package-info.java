/** An application with a cache, which also runs without the starter. */
@NullMarked
package io.github.distributedsupervisor.compatibility.cache;

import org.jspecify.annotations.NullMarked;
