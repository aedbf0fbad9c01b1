/** An application with request keys. */
@NullMarked
package io.github.distributedsupervisor.multijvm.wallets;

import org.jspecify.annotations.NullMarked;
