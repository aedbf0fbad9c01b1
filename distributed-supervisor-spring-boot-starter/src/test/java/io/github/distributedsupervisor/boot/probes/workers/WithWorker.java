package io.github.distributedsupervisor.boot.probes.workers;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** An application that needs no database. It has its own package, in which the starter finds no entity. */
@EnableAutoConfiguration
public class WithWorker {

    @SupervisedChild("feed")
    static class Feed implements Child {}
}
