package io.github.distributedsupervisor.sample.trading;

/** The number of trades by three sources. Confirmations can be behind, but never ahead. */
record TradeCounts(long inStates, long inTable, long confirmed) {

    TradeCounts plus(TradeCounts other) {
        return new TradeCounts(inStates + other.inStates, inTable + other.inTable, confirmed + other.confirmed);
    }
}
