/** Rooms and an assistant that stream to a browser. */
@NullMarked
package io.github.distributedsupervisor.chat;

import org.jspecify.annotations.NullMarked;
