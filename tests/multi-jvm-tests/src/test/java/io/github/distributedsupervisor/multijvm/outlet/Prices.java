package io.github.distributedsupervisor.multijvm.outlet;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Component;

/** Loads the discount in a runner, which lasts until the test lets it end. */
@Component
public class Prices implements ApplicationRunner {

    public static final int DISCOUNTED = 80;

    private final Journal journal;
    private volatile int price = 100;

    Prices(Journal journal) {
        this.journal = journal;
    }

    @Override
    public void run(ApplicationArguments arguments) throws InterruptedException {
        journal.write("warm-up", "", "", "");
        while (!journal.mayEndWarmUp()) {
            Thread.sleep(200);
        }
        price = DISCOUNTED;
        journal.write("warm", "", "", "");
    }

    int price() {
        return price;
    }
}
