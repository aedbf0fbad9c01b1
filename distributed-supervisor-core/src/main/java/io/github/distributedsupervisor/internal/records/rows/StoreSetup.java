package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the work with the rows needs.
 *
 * @param threads run the calls of the store, which may block
 * @param onWentBack hears that the store has lost confirmed changes; must not block
 */
public record StoreSetup(RowTable table, Executor threads, Timer timer, Time time, Consumer<String> onWentBack) {}
