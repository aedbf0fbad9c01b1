package io.github.distributedsupervisor.compatibility.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.micrometer.context.ThreadLocalAccessor;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.annotation.CreatedBy;
import org.springframework.data.domain.AuditorAware;
import org.springframework.data.jpa.domain.support.AuditingEntityListener;
import org.springframework.data.jpa.repository.config.EnableJpaAuditing;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;

/** Without a setting, the rows of an entity have its owner and its caller, and other tenants see nothing. */
class TenantsIT {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @Entity(name = "contact_note")
    @EntityListeners(AuditingEntityListener.class)
    static class Note {

        @Id
        @GeneratedValue
        @Nullable
        Long id;

        @TenantId
        @Nullable
        String tenant;

        @CreatedBy
        @Nullable
        String author;

        String content = "";
    }

    interface Contact {
        String email();

        void change(String email);

        void remindSoon();
    }

    @SupervisedEntity(value = "contact", passivateAfter = "100ms")
    static class ContactEntity extends EntityChild<String> implements Contact {

        private final EntityManager entities;

        ContactEntity(EntityManager entities) {
            super("");
            this.entities = entities;
        }

        @Override
        public String email() {
            return state();
        }

        @Override
        @Transactional
        public void change(String email) {
            setState(email);
            note(email);
        }

        @Override
        public void remindSoon() {
            context().remind("call back", Duration.ofSeconds(1));
        }

        @Override
        @Transactional
        public void onSchedule(Due due) {
            note("reminder");
        }

        private void note(String content) {
            Note note = new Note();
            note.content = content;
            entities.persist(note);
        }
    }

    public static class Tenant implements ThreadLocalAccessor<String>, CurrentTenantIdentifierResolver<String> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable String getValue() {
            return TENANT.get();
        }

        @Override
        public void setValue(String tenant) {
            TENANT.set(tenant);
        }

        @Override
        public void setValue() {
            TENANT.remove();
        }

        @Override
        public String resolveCurrentTenantIdentifier() {
            return Objects.requireNonNullElse(TENANT.get(), "none");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @EnableJpaAuditing
    @EnableAutoConfiguration
    static class Application {

        @Bean
        Tenant tenant() {
            return new Tenant();
        }

        @Bean
        AuditorAware<String> auditor() {
            return () -> Optional.ofNullable(SecurityContextHolder.getContext().getAuthentication())
                    .map(Authentication::getName);
        }
    }

    private static ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.datasource.url=" + System.getProperty("postgresql.url", "jdbc:h2:mem:contacts"),
                        "spring.datasource.username=postgres",
                        "spring.jpa.hibernate.ddl-auto=create-drop",
                        "spring.jpa.properties.hibernate.tenant_identifier_resolver=" + Tenant.class.getName(),
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .run();
    }

    private static void logIn(String user, String tenant) {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(user, "", "USER"));
        TENANT.set(tenant);
    }

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
        TENANT.remove();
    }

    @Test
    void betaNeitherReadsNorChangesTheContactOfAcme() {
        try (ConfigurableApplicationContext context = start()) {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            Contact contact = supervisor.entity(Contact.class, "4711");
            Contact messages = supervisor.messages().to(Contact.class, "4711");
            logIn("ann", "acme");
            contact.change("first@acme.example");

            logIn("bob", "beta");
            assertThat(contact.email()).isNotEqualTo("first@acme.example");
            messages.change("bob@beta.example");
            logIn("ada", "acme");
            messages.change("second@acme.example");
            contact.remindSoon();
            logOut();
            assertThatThrownBy(contact::email).isInstanceOf(OtherTenantException.class);

            String notes = "select concat(tenant, ' ', author, ' ', content) from contact_note";
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(jdbc.queryForList(notes, String.class))
                            .containsExactlyInAnyOrder(
                                    "acme ann first@acme.example",
                                    "acme ada second@acme.example",
                                    "acme  reminder",
                                    "beta bob bob@beta.example"));
            logIn("ann", "acme");
            assertThat(contact.email()).isEqualTo("second@acme.example");
            logIn("bob", "beta");
            assertThat(contact.email()).isEqualTo("bob@beta.example");
        }
    }
}
