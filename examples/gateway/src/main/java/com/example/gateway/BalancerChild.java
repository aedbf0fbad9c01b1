package com.example.gateway;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.Topic;
import java.time.Duration;

/** Tells the chargers of a site how much current is left. It begins with none, because the meter may just have failed. */
@SupervisedChild("balancer")
class BalancerChild implements Child {

    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final String site;
    private final int amperes;
    private final String meterName;

    BalancerChild(String site, int amperes, String meterName) {
        this.site = site;
        this.amperes = amperes;
        this.meterName = meterName;
    }

    @Override
    public void onStart(ChildContext context) {
        Meter meter = context.supervisor().child(meterName, Meter.class);
        Topic<Limit> limits = Limit.topicOf(site, context.supervisor());
        limits.publish(new Limit(0));
        context.scheduleAtFixedRate(
                PERIOD, PERIOD, () -> limits.publish(new Limit(Math.max(0, amperes - meter.amperes()))));
    }
}
