/** A job places orders, portfolio entities trade, and a durable listener confirms each trade. */
@NullMarked
package io.github.distributedsupervisor.sample.trading;

import org.jspecify.annotations.NullMarked;
