package io.github.distributedsupervisor.sample.trading;

import java.util.List;

interface Portfolio {

    List<String> IDS = List.of("growth", "income", "pension", "reserve");

    void buy(String symbol);

    TradeCounts audit();
}
