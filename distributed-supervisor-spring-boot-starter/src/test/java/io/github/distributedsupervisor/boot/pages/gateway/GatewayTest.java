package io.github.distributedsupervisor.boot.pages.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.boot.pages.gateway.Gateway.Charger;
import io.github.distributedsupervisor.boot.pages.gateway.Gateway.ChargerSocket;
import io.github.distributedsupervisor.boot.pages.gateway.Gateway.Site;
import io.github.distributedsupervisor.boot.pages.gateway.Gateway.SiteChild;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.ChildProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs the examples of docs/workers/registrations.md without a cluster, where nothing has to be awaited. */
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Gateway.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class GatewayTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    Gateway.Connections connections;

    @Autowired
    Gateway.ChargerController controller;

    @Autowired
    Gateway.OnlineChargers chargers;

    @RepeatedTest(2)
    void eachTestBeginsWithoutRegistrationsAndTheNewestOneIsCalled() {
        assertThat(chargers.online).isEmpty();
        assertThatThrownBy(() -> controller.start("17")).isInstanceOf(ChildNotFoundException.class);
        ChargerSocket old = new ChargerSocket();
        ChargerSocket socket = new ChargerSocket();

        Registration replaced = connections.opened("17", old);
        connections.opened("17", socket);
        replaced.close();

        assertThat(controller.start("17")).isTrue();
        assertThat(socket.started).containsExactly(11);
        assertThat(old.open).isFalse();
        assertThat(chargers.online).containsExactly("charger:17");
    }

    @Test
    void streamsAndExceptionsReachTheCaller() {
        connections.opened("17", new ChargerSocket());
        Charger charger = supervisor.child("charger:17", Charger.class);
        charger.startCharging(7);

        assertThatThrownBy(() -> charger.startCharging(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThat(charger.readings().collectList().block(Duration.ofMinutes(1)))
                .containsExactly(7);
    }

    @Test
    void aChildFollowsItsSite() {
        Registration first = connections.opened("site-3/1", new ChargerSocket());
        connections.opened("site-30/1", new ChargerSocket());
        List<PresenceChange.@Nullable Reason> ofSite = new ArrayList<>();
        supervisor.watch("site:site-3", change -> ofSite.add(change.reason()));
        Site site = supervisor
                .startChild(ChildSpec.of(SiteChild.class).name("site:site-3"))
                .as(Site.class);
        assertThat(site.online()).isOne();

        connections.opened("site-3/2", new ChargerSocket());
        assertThat(site.online()).isEqualTo(2);
        first.close();
        assertThat(site.online()).isOne();

        supervisor.terminateChild("site:site-3");
        assertThat(ofSite).containsExactly(PresenceChange.Reason.UNKNOWN, null, PresenceChange.Reason.TERMINATED);
    }

    @Test
    void refusesWhatANodeRefuses() {
        ChildSpec spec = ChildSpec.of(SiteChild.class);
        supervisor.startChild(spec.name("charger:1"));
        connections.opened("2", new ChargerSocket());

        assertThatThrownBy(() -> connections.opened("1", new ChargerSocket())).isInstanceOf(NameTakenException.class);
        assertThatThrownBy(() -> supervisor.startChild(spec.name("charger:2"))).isInstanceOf(NameTakenException.class);
        assertThatThrownBy(() -> supervisor.register("invoice:1", Charger.class, new ChargerSocket()))
                .isInstanceOf(NameTakenException.class);
        assertThatThrownBy(() -> supervisor.watchPrefix("invoice:", change -> {}))
                .hasMessageContaining("cannot be watched");
        assertThatThrownBy(supervisor.entity("invoice", "1", Site.class)::online)
                .hasMessageContaining("only in onStart");
    }

    @Test
    void aProbeTellsItsChild() {
        ChildProbe<SiteChild> site = ChildProbe.of(SiteChild.class);
        site.spec(spec -> spec.name("site:site-3")).start();

        site.tellWatches(new PresenceChange("charger:site-3/1", "node-a", null));

        assertThat(site.as(Site.class).online()).isOne();
        assertThatThrownBy(() -> site.tellWatches(new PresenceChange("charger:site-4/1", "node-a", null)))
                .hasMessageContaining("does not watch");
    }
}
