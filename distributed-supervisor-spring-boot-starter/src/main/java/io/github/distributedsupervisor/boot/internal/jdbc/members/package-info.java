/**
 * The tables and files by which nodes know of each other: the list of active nodes, their addresses and their
 * listeners. {@code OldData} opens what earlier releases have left.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.members;

import org.jspecify.annotations.NullMarked;
