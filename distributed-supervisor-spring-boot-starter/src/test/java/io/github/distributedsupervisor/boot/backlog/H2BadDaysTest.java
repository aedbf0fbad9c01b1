package io.github.distributedsupervisor.boot.backlog;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;

class H2BadDaysTest extends BadDaysContract {

    @Override
    List<String> database() {
        return Clusters.h2();
    }
}
