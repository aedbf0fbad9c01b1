package io.github.distributedsupervisor.boot.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.boot.TopicFlux;
import io.github.distributedsupervisor.boot.topics.Sites.Limit;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** The contract in the test kit, and in an application with tenants. */
@SuppressWarnings("try") // the subscriptions are only closed
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(
        classes = Sites.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = Sites.TENANT_KEY)
class TopicsOfTenantsInTheKitTest extends TopicContract {

    @Override
    void enterTenant() {
        Sites.TENANT.set("acme");
    }

    @Test
    @Transactional
    void messageArrivesAtOnceAlsoInTheTransactionOfTheTest() {
        List<Limit> published = new ArrayList<>();
        try (var subscription = limits.topicOf(site).subscribe(published::add)) {
            limits.change(site, new Limit(16));
        }
        assertThat(published).containsExactly(new Limit(16));
    }

    @Test
    void eachTenantHasItsOwnTopicAndTheSharedOneIsAThird() {
        Topic<Limit> kept = limits.topicOf(site);
        List<String> ofGlobex = new ArrayList<>();
        Sites.TENANT.set("globex");
        try (var own = kept.subscribe(limit -> {
                    ofGlobex.add(limit.amperes() + " for " + Sites.TENANT.get());
                    Sites.TENANT.remove();
                });
                var shared =
                        kept.sharedByTenants().subscribe(limit -> ofGlobex.add("shared for " + Sites.TENANT.get()))) {
            kept.publish(new Limit(1));
            kept.publish(new Limit(2));
            Sites.TENANT.set("acme");
            kept.publish(new Limit(3));
            kept.sharedByTenants().publish(new Limit(4));
        }

        assertThat(ofGlobex).containsExactly("1 for globex", "2 for globex", "shared for globex");
        assertHeard(3);
    }

    @Test
    void noNamePosesAsTheTopicOfAnotherTenant() {
        Sites.TENANT.set("acm");
        supervisor.topic("elimits/" + site, Limit.class).publish(new Limit(1));
        supervisor.topic("4:acmelimits/" + site, Limit.class).sharedByTenants().publish(new Limit(2));
        Sites.TENANT.set("acme");

        assertHeard();
    }

    @Test
    void threadWithoutATenantIsRefused() {
        Sites.TENANT.remove();
        Topic<Limit> topic = limits.topicOf(site);

        assertThatThrownBy(() -> topic.publish(new Limit(1)))
                .isInstanceOf(OtherTenantException.class)
                .hasMessageContaining("sharedByTenants()");
        assertThatThrownBy(() -> topic.subscribe(limit -> {})).isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(TopicFlux.of(topic)::blockFirst).isInstanceOf(OtherTenantException.class);
    }

    @Test
    void fluxThatWasMadeForOneTenantFollowsTheTenantThatSubscribes() {
        Flux<Limit> ofAcme = TopicFlux.of(limits.topicOf(site));
        List<Limit> seen = new ArrayList<>();
        Sites.TENANT.set("globex");
        Disposable reading = ofAcme.subscribe(seen::add);

        limits.topicOf(site).publish(new Limit(1));
        Sites.TENANT.set("acme");
        limits.topicOf(site).publish(new Limit(2));
        reading.dispose();

        assertThat(seen).containsExactly(new Limit(1));
    }
}
