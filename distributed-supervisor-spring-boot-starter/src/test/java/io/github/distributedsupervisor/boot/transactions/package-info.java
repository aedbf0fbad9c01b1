/** Children with transactional methods. */
@NullMarked
package io.github.distributedsupervisor.boot.transactions;

import org.jspecify.annotations.NullMarked;
