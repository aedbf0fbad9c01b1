@NullMarked
package io.github.distributedsupervisor.boot.once.renamed;

import org.jspecify.annotations.NullMarked;
