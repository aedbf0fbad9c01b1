package io.github.distributedsupervisor.compatibility.principals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import jakarta.persistence.Entity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hibernate.collection.spi.PersistentBag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The copy of a principal must not let a child load or overwrite the row of its JPA entity by mistake. */
@SpringJUnitConfig(JpaPrincipalIT.Application.class)
class JpaPrincipalIT {

    private static final List<Authentication> SEEN = new CopyOnWriteArrayList<>();

    @Entity
    static class Account {
        long id = 7;
        String login = "ann";
        String password;
        Collection<String> orders = new ArrayList<>();
    }

    record AccountUser(Account account) implements AuthenticatedPrincipal {
        @Override
        public String getName() {
            return account.login;
        }
    }

    record Filed() {}

    static class Auditor {
        @DurableEventListener("audit")
        void on(Filed event) {
            SEEN.add(SecurityContextHolder.getContext().getAuthentication());
        }
    }

    interface Desk {
        void file();
    }

    @Scope("prototype")
    @SupervisedEntity("desk")
    static class DeskEntity extends EntityChild<String> implements Desk {
        private final ApplicationEventPublisher events;

        DeskEntity(ApplicationEventPublisher events) {
            super("");
            this.events = events;
        }

        @Override
        public void file() {
            SEEN.add(SecurityContextHolder.getContext().getAuthentication());
            events.publishEvent(new Filed());
        }
    }

    @AutoConfigureTestSupervisor
    @Import({Auditor.class, DeskEntity.class})
    static class Application {}

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor kit;

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
        SEEN.clear();
    }

    /** Returns the users of an entity, and of the listener of that entity's event. */
    private List<Authentication> copiesOf(Account account) {
        SecurityContextHolder.getContext()
                .setAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(new AccountUser(account), null, List.of()));
        supervisor.entity(Desk.class, "first").file();
        SecurityContextHolder.clearContext();
        kit.deliver();
        assertThat(SEEN).extracting(Authentication::getName).containsExactly("ann", "ann");
        return SEEN;
    }

    @Test
    void anEntityWithoutAPasswordArrives() {
        Account sent = new Account();
        sent.orders.add("tea");

        for (Authentication user : copiesOf(sent)) {
            assertThat(user.getPrincipal()).usingRecursiveComparison().isEqualTo(new AccountUser(sent));
        }
    }

    @Test
    void anEntityWithAPasswordHasNoCopy() {
        Account sent = new Account();
        sent.password = "{noop}tiger";

        for (Authentication user : copiesOf(sent)) {
            assertThatThrownBy(user::getPrincipal)
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContainingAll("saving a copy would erase", "as an argument");
        }
    }

    @Test
    void aLazyCollectionIsNotLoadedAndThrows() {
        Account sent = new Account();
        sent.orders = new PersistentBag<>(); // has no session, so loading it would fail

        for (Authentication user : copiesOf(sent)) {
            Account copy = ((AccountUser) user.getPrincipal()).account();
            assertThat(copy.id).isEqualTo(7);
            assertThatThrownBy(copy.orders::size)
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContaining("has not loaded");
        }
    }
}
