package io.github.distributedsupervisor.boot.programs;

import java.util.List;

class H2TurnEndingsTest extends TurnEndingsContract {

    @Override
    List<String> database() {
        return Stage.h2();
    }
}
