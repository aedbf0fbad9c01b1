package io.github.distributedsupervisor.boot.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.users.Users.Customer;
import java.net.URL;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An application whose bean, entity and listener note the user that they see. */
@EnableMethodSecurity
class Office {

    /** Keeps the security contexts by a label. */
    static class Auditor {
        final Map<String, SecurityContext> seen = new ConcurrentHashMap<>();

        void note(String label) {
            seen.put(label, SecurityContextHolder.getContext());
        }

        Authentication user(String label) {
            return Objects.requireNonNull(
                    Objects.requireNonNull(seen.get(label), label).getAuthentication());
        }

        String author() {
            Authentication user =
                    Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication());
            if (user instanceof JwtAuthenticationToken jwt) {
                return String.valueOf(jwt.getToken().getSubject());
            }
            return user.getPrincipal() instanceof Customer customer ? customer.name() : "system";
        }
    }

    interface Desk {
        void note(String label);

        void passOn(String label);

        String author();

        String forUsers();

        String forAdmins();

        Mono<String> mono(String label);

        Flux<String> flux(String label);
    }

    @SupervisedEntity("desk")
    static class DeskEntity extends EntityChild<Integer> implements Desk {
        private final Auditor auditor;
        private final DistributedSupervisor supervisor;

        DeskEntity(Auditor auditor, DistributedSupervisor supervisor) {
            super(0);
            this.auditor = auditor;
            this.supervisor = supervisor;
        }

        @Override
        public void note(String label) {
            auditor.note(label);
        }

        @Override
        public void passOn(String label) {
            supervisor.entity(Desk.class, "next").note(label);
        }

        @Override
        public String author() {
            return auditor.author();
        }

        @Override
        @PreAuthorize("hasRole('USER') and authentication.name == 'ann'")
        public String forUsers() {
            return "allowed";
        }

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public String forAdmins() {
            return "allowed";
        }

        @Override
        public Mono<String> mono(String label) {
            return ReactiveSecurityContextHolder.getContext()
                    .doOnNext(context -> auditor.seen.put(label, context))
                    .thenReturn(label);
        }

        @Override
        public Flux<String> flux(String label) {
            return mono(label).flux();
        }
    }

    record Filed(String label, boolean passedOn) {}

    record Piled(String label) {}

    static class Archive {
        private final Auditor auditor;
        private final ApplicationEventPublisher events;

        Archive(Auditor auditor, ApplicationEventPublisher events) {
            this.auditor = auditor;
            this.events = events;
        }

        @DurableEventListener(value = "pile", batchSize = 10)
        public void on(List<Piled> pile) {
            auditor.note(pile.stream().map(Piled::label).collect(Collectors.joining(" ")));
        }

        @DurableEventListener("archive")
        public void on(Filed event) {
            if (event.passedOn()) {
                events.publishEvent(new Filed(event.label(), false));
            } else {
                auditor.note(event.label());
            }
        }
    }

    @Bean
    Auditor auditor() {
        return new Auditor();
    }

    @Bean
    @Scope("prototype")
    DeskEntity desk(Auditor auditor, DistributedSupervisor supervisor) {
        return new DeskEntity(auditor, supervisor);
    }

    @Bean
    Archive archive(Auditor auditor, ApplicationEventPublisher events) {
        return new Archive(auditor, events);
    }

    static void logIn(Authentication user) {
        SecurityContextHolder.clearContext();
        SecurityContextHolder.getContext().setAuthentication(user);
    }

    /** Compares all but the credentials and details. */
    static void assertSameUser(String label, Authentication copy, Authentication ofBean) {
        assertThat(outlineOf(copy)).as(label).isEqualTo(outlineOf(ofBean));
        assertThat(copy)
                .as(label)
                .usingRecursiveComparison()
                .withComparatorForType(Comparator.comparing(URL::toString), URL.class)
                .ignoringFieldsMatchingRegexes("(.*\\.)?(password|credentials|tokenValue|details|keyHash|hidden.*)")
                .isEqualTo(ofBean);
    }

    private static List<Object> outlineOf(Authentication user) {
        return List.of(
                user.getClass(),
                user.getName(),
                Objects.requireNonNull(user.getPrincipal()).getClass(),
                user.getAuthorities().stream().map(Object::getClass).toList());
    }
}
