package io.github.distributedsupervisor.compatibility.domainevents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.data.domain.AbstractAggregateRoot;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.test.annotation.DirtiesContext;

/** The events of Spring Data's aggregates reach a durable listener, unless they contain an entity. */
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = DomainEventsIT.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class DomainEventsIT {

    @EnableAutoConfiguration
    @EnableJpaRepositories(considerNestedRepositories = true)
    static class Application {
        final List<Shipped> received = new ArrayList<>();

        @DurableEventListener("shipments")
        void on(Shipped event) {
            received.add(event);
        }
    }

    record Shipped(UUID parcel, Object detail) {}

    @Embeddable
    record Address(String city) {}

    @Entity(name = "parcel")
    static class Parcel extends AbstractAggregateRoot<Parcel> {
        @Id
        UUID id = UUID.randomUUID();

        Address address = new Address("Rome");

        Parcel ship(Object detail) {
            return andEvent(new Shipped(id, detail));
        }
    }

    interface Parcels extends JpaRepository<Parcel, UUID> {}

    @Autowired
    Parcels parcels;

    @Test
    void anIdAndAnEmbeddableArrive(@Autowired TestSupervisor test, @Autowired Application application) {
        Parcel parcel = new Parcel();

        parcels.save(parcel.ship(parcel.address));
        test.deliver();

        assertThat(application.received).containsExactly(new Shipped(parcel.id, parcel.address));
    }

    @Test
    void anAggregateInItsOwnEventRollsTheSaveBack() {
        Parcel parcel = new Parcel();

        assertThatThrownBy(() -> parcels.save(parcel.ship(parcel)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'shipments'", "field 'detail'", "send its id");
        assertThat(parcels.existsById(parcel.id)).isFalse();
    }

    @Test
    void aLazyProxyIsRefusedWithoutLoadingIt(@Autowired ApplicationEventPublisher events) {
        UUID id = parcels.save(new Parcel()).id;
        Parcel proxy = parcels.getReferenceById(id);

        assertThatThrownBy(() -> events.publishEvent(new Shipped(id, proxy)))
                .hasMessageContainingAll("Parcel is a JPA entity", "send its id");
        assertThat(Hibernate.isInitialized(proxy)).isFalse();
    }
}
