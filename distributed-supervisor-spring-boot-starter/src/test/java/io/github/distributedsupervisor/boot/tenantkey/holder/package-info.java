/** An application that keeps its tenant in a static ThreadLocal. */
@NullMarked
package io.github.distributedsupervisor.boot.tenantkey.holder;

import org.jspecify.annotations.NullMarked;
