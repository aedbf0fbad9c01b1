/** How an application says what its tenant is. */
@NullMarked
package io.github.distributedsupervisor.boot.tenantkey;

import org.jspecify.annotations.NullMarked;
