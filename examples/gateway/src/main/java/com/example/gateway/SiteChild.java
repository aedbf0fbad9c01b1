package com.example.gateway;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.Set;
import java.util.TreeSet;
import reactor.core.publisher.Mono;

/** The worker of a site. It watches the chargers, and has a meter and a balancer that restart together. */
@SupervisedChild("site")
class SiteChild implements Site, Child {

    private final int amperes;
    private final Set<String> online = new TreeSet<>();

    SiteChild(int amperes) {
        this.amperes = amperes;
    }

    @Override
    public void onStart(ChildContext context) {
        String site = context.id();
        context.watchPrefix(Charger.nameOf(site, ""), this::changed);

        ChildRef meter = context.startLinked(ChildSpec.of(MeterChild.class).args(site), OnCrash.RESTART_ALL);
        context.startLinked(ChildSpec.of(BalancerChild.class).args(site, amperes, meter.name()), OnCrash.RESTART_ALL);
    }

    private void changed(PresenceChange change) {
        if (change.isPresent()) {
            online.add(change.name());
        } else {
            online.remove(change.name());
        }
    }

    @Override
    public Mono<Set<String>> chargers() {
        return Mono.just(new TreeSet<>(online));
    }
}
