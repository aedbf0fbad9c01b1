package com.example.gateway;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;

/** Reads the meter of a site each second, and crashes when that fails. */
@SupervisedChild("meter")
class MeterChild implements Meter, Child {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final MeterLine line;
    private final String site;
    private int amperes;

    MeterChild(MeterLine line, String site) {
        this.line = line;
        this.site = site;
    }

    @Override
    public void onStart(ChildContext context) {
        amperes = line.read(site);
        context.scheduleAtFixedRate(PERIOD, PERIOD, () -> amperes = line.read(site));
    }

    @Override
    public int amperes() {
        return amperes;
    }
}
