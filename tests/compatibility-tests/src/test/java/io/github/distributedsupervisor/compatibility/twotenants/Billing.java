package io.github.distributedsupervisor.compatibility.twotenants;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Keeps invoices with JPA, in a plain service and in entities that use it. Its tenant has the key {@code orgId}. */
@EnableAsync
@EnableScheduling
@EnableAutoConfiguration
@Import({Billing.Ledger.class, Billing.Post.class, Billing.Background.class})
class Billing {

    static final ThreadLocal<String> ORG = new ThreadLocal<>();

    /** The tenants whose letters fail. */
    static final Set<String> UNREACHABLE = ConcurrentHashMap.newKeySet();

    /** What the next runs of the job do. */
    static final Queue<Runnable> FOR_JOB = new ConcurrentLinkedQueue<>();

    @Entity(name = "invoice_line")
    static class Line {

        @Id
        @GeneratedValue
        @Nullable
        Long id;

        @TenantId
        @Nullable
        String org;

        String invoice = "";
        String content = "";
    }

    public static class Resolver implements CurrentTenantIdentifierResolver<String> {

        @Override
        public String resolveCurrentTenantIdentifier() {
            return Objects.requireNonNullElse(ORG.get(), "none");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @Transactional
    static class Ledger {

        private final EntityManager entities;

        Ledger(EntityManager entities) {
            this.entities = entities;
        }

        public void add(String invoice, String content) {
            Line line = new Line();
            line.invoice = invoice;
            line.content = content;
            entities.persist(line);
        }

        public String read(String invoice) {
            return String.join(
                    "",
                    entities.createQuery(
                                    "select content from invoice_line where invoice = ?1 order by id", String.class)
                            .setParameter(1, invoice)
                            .getResultList());
        }

        public void addOnce(String invoice, String key) {
            if (!read(invoice).contains(key)) {
                add(invoice, key);
            }
        }
    }

    interface Invoice {
        void add(String content);

        String read();

        void addOnce(@RequestKey String key);
    }

    record PlainInvoice(Ledger ledger, String id) implements Invoice {

        @Override
        public void add(String content) {
            ledger.add(id, content);
        }

        @Override
        public String read() {
            return ledger.read(id);
        }

        @Override
        public void addOnce(String key) {
            ledger.addOnce(id, key);
        }
    }

    interface Callback {
        void addFromOtherThread(String content);
    }

    @SupervisedEntity("invoice")
    static class InvoiceEntity extends EntityChild<String> implements Invoice, Callback {

        private final Ledger ledger;

        InvoiceEntity(Ledger ledger) {
            super("");
            this.ledger = ledger;
        }

        @Override
        @Transactional
        public void add(String content) {
            setState(state() + content);
            ledger.add(id(), content);
        }

        @Override
        public void addFromOtherThread(String content) {
            Invoice self = context().self().as(Invoice.class);
            new Thread(() -> self.add(content)).start();
        }

        @Override
        public String read() {
            return state();
        }

        @Override
        @Transactional
        public void addOnce(String key) {
            add(key);
        }
    }

    @SupervisedEntity(value = "shared", sharedByTenants = true)
    static class SharedEntity extends InvoiceEntity {
        SharedEntity(Ledger ledger) {
            super(ledger);
        }
    }

    @SupervisedEntity("derived")
    static class DerivedEntity extends InvoiceEntity {
        DerivedEntity(Ledger ledger) {
            super(ledger);
        }
    }

    record Letter(String invoice, String content) {}

    static class Post {

        private final Ledger ledger;

        Post(Ledger ledger) {
            this.ledger = ledger;
        }

        @Transactional
        @DurableEventListener(value = "post", key = "#letter.invoice")
        public void on(Letter letter) {
            ledger.add(letter.invoice(), letter.content());
            if (UNREACHABLE.contains(ORG.get())) {
                throw new IllegalStateException("unreachable");
            }
        }
    }

    static class Background {

        @Async
        public <T> CompletableFuture<T> async(Supplier<T> work) {
            return CompletableFuture.completedFuture(work.get());
        }

        @Scheduled(fixedDelay = 50)
        public void job() {
            Stream.ofNullable(FOR_JOB.poll()).forEach(Runnable::run);
        }
    }

    @Bean
    ThreadLocalAccessor<?> org() {
        return new ContextRegistry()
                .registerThreadLocalAccessor("orgId", ORG)
                .getThreadLocalAccessors()
                .get(0);
    }

    @Bean
    DistributedSupervisorCustomizer orgInId() {
        return builder -> builder.deriveContext(
                "orgId", (type, id) -> type.equals("derived") ? id.substring(0, id.indexOf('/')) : null);
    }
}
