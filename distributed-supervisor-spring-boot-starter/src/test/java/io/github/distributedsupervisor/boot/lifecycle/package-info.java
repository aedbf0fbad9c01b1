/** Tests how a node follows the life cycle of its application. */
@NullMarked
package io.github.distributedsupervisor.boot.lifecycle;

import org.jspecify.annotations.NullMarked;
