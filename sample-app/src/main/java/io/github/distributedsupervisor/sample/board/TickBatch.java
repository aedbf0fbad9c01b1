package io.github.distributedsupervisor.sample.board;

import io.github.distributedsupervisor.sample.feed.Tick;
import java.util.List;

/**
 * A message from one node to all nodes, with the port of its page and its new ticks.
 *
 * @param node the node's name
 * @param port the port of its page; 0 until the server listens
 * @param ticks its new ticks, in the order in which they were made
 */
record TickBatch(String node, int port, List<Tick> ticks) {}
