package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;

class H2TurnEndingsTest extends TurnEndingsContract {

    @Override
    List<String> database() {
        return Clusters.h2();
    }
}
