package io.github.distributedsupervisor.boot.released;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.micrometer.context.ThreadLocalAccessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Writes the data of the earlier writers, and a second database of an application with tenants. That one has entities with
 * and without an owner, receipts as rows, keyed and named events, and recurring reminders.
 */
final class TenantsFixtureWriter {

    static final String FILE = "tenants.sql";
    static final Schedule MONTHLY = Schedule.cron("0 0 6 1 * *", ZoneId.of("Europe/Berlin"));
    static final Schedule QUARTERLY = Schedule.every(Duration.ofDays(90));

    /** So many receipts do not stay in the record. */
    static final int KEYS = 40;

    private static final String PROFILE = "tenants";
    private static final Duration DELAY = Duration.ofDays(3);

    static final String[] MODE = {
        "spring.profiles.active=" + PROFILE,
        "distributed-supervisor.cluster.lock-directory=target/locks",
        "distributed-supervisor.sweep-interval=200ms",
        "distributed-supervisor.messages.initial-delay=1d",
        "distributed-supervisor.messages.max-delay=1d"
    };

    private TenantsFixtureWriter() {}

    @Profile(PROFILE)
    @Component
    static class Tenant implements ThreadLocalAccessor<String> {
        /** The applications without tenants scan this package too, and a static {@code ThreadLocal} would refuse their start. */
        private record Holder(ThreadLocal<String> tenant) {}

        private static final Holder HOLDER = new Holder(new ThreadLocal<>());

        static ThreadLocal<String> current() {
            return HOLDER.tenant();
        }

        /** Runs code for a tenant, and for its user {@code clerk@TENANT}. */
        static void as(String tenant, Runnable code) {
            current().set(tenant);
            SecurityContextHolder.getContext()
                    .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(
                            "clerk@" + tenant, null, AuthorityUtils.createAuthorityList("ROLE_CLERK")));
            try {
                code.run();
            } finally {
                SecurityContextHolder.clearContext();
                current().remove();
            }
        }

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public String getValue() {
            return current().get();
        }

        @Override
        public void setValue(String tenant) {
            current().set(tenant);
        }

        @Override
        public void setValue() {
            current().remove();
        }
    }

    interface Contract {
        /** Returns the number of clauses. */
        int sign(@RequestKey String key, String clause);

        int end(@RequestKey String key);

        void amend(String clause);

        void billMonthly();

        List<String> clauses();
    }

    @Profile(PROFILE)
    @SupervisedEntity("contract")
    static class ContractEntity extends EntityChild<List<String>> implements Contract {
        private final Office office;

        ContractEntity(Office office) {
            super(new ArrayList<>());
            this.office = office;
        }

        @Override
        @Transactional
        public int sign(String key, String clause) {
            amend(clause);
            return state().size();
        }

        @Override
        public int end(String key) {
            context().terminate();
            return state().size();
        }

        @Override
        @Transactional
        public void amend(String clause) {
            office.file(clause);
            state().add(clause);
        }

        @Override
        public void billMonthly() {
            context().remind("bill", MONTHLY);
        }

        @Override
        @Transactional
        public void onSchedule(Due due) {
            office.file(due.name() + " " + id());
        }

        @Override
        public List<String> clauses() {
            return state();
        }
    }

    @Profile(PROFILE)
    @SupervisedEntity(value = "draft", passivateAfter = "1s")
    static class DraftEntity extends ContractEntity {
        DraftEntity(Office office) {
            super(office);
        }

        @Override
        public void onStart(ChildContext context) {
            context.remind("audit", QUARTERLY);
        }
    }

    @Profile(PROFILE)
    @SupervisedEntity(value = "tariff", sharedByTenants = true)
    static class TariffEntity extends ContractEntity {
        TariffEntity(Office office) {
            super(office);
        }
    }

    record Letter(String address, String text) {}

    /** Notes each text in the table {@code filed} with its tenant and user, unless the table {@code returned} lists it. */
    @Profile(PROFILE)
    @Component
    static class Office {
        private final JdbcTemplate sql;

        Office(JdbcTemplate sql) {
            this.sql = sql;
        }

        @DurableEventListener(value = "letter", key = "#event.address")
        @Transactional
        public void send(Letter event) {
            file(event.text());
        }

        public void file(String text) {
            if (!sql.queryForList("SELECT text FROM returned WHERE text = ?", text)
                    .isEmpty()) {
                throw new IllegalStateException("returned: " + text);
            }
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            sql.update(
                    "INSERT INTO filed (text, tenant, author) VALUES (?, ?, ?)",
                    text,
                    Tenant.current().get(),
                    user == null ? null : user.getName() + " " + user.getAuthorities());
        }
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("distributed-supervisor.store.initialize-schema", "always"); // the tests have Flyway
        write(Files.createDirectories(Path.of(arguments[0])).resolve(FILE));
        ListenersFixtureWriter.main(arguments); // last, because it leaves a transaction open
    }

    private static void write(Path file) throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        try (ConfigurableApplicationContext node =
                FixtureWriter.start(FixtureWriter.newDatabase(), FixtureWriter.somePort(), "node-a", MODE)) {
            JdbcTemplate sql = node.getBean(JdbcTemplate.class);
            sql.execute("""
                    CREATE TABLE filed (id INT GENERATED ALWAYS AS IDENTITY, text VARCHAR, tenant VARCHAR, author VARCHAR);
                    CREATE TABLE returned (text VARCHAR);
                    INSERT INTO returned VALUES ('first');
                    """);
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            signContracts(supervisor);
            sendLetters(node, supervisor);
            await().until(() -> supervisor.operations().messages().failed(1).size() == 1);
            Stream.of("acme/4711", "2002", "imported")
                    .map(id -> EntityName.of("draft", id))
                    .forEach(name -> await().until(
                                    () -> supervisor.whereis(name).orElseThrow().status() == ChildStatus.PASSIVE));
            FixtureWriter.dump(node, file);
        }
    }

    private static void signContracts(DistributedSupervisor supervisor) {
        Tenant.as("acme", () -> {
            Contract awake = supervisor.entity("contract", "1001", Contract.class);
            awake.billMonthly();
            for (int i = 1; i <= KEYS; i++) {
                awake.sign("key " + i, "clause " + i);
            }
            Contract asleep = supervisor.entity("draft", "acme/4711", Contract.class);
            asleep.sign("key", "of acme");
            asleep.billMonthly();
            Contract ended = supervisor.entity("contract", "ended", Contract.class);
            ended.sign("key", "short");
            ended.end("last");
            supervisor.entity("tariff", "basic", Contract.class).sign("key of acme", "rate of acme");
            supervisor
                    .messages()
                    .after(DELAY)
                    .to("draft", "acme/4711", Contract.class)
                    .amend("delayed");
            supervisor
                    .messages()
                    .named("renewal")
                    .after(DELAY)
                    .to("draft", "acme/4711", Contract.class)
                    .amend("renewed");
            supervisor
                    .messages()
                    .after(DELAY)
                    .to("contract", "unborn", Contract.class)
                    .amend("founding");
        });
        Tenant.as("globex", () -> {
            supervisor.entity("draft", "2002", Contract.class).sign("key", "of globex");
            supervisor.entity("tariff", "basic", Contract.class).sign("key of globex", "rate of globex");
        });
        supervisor.entity("draft", "imported", Contract.class).sign("key", "of nobody");
        supervisor.messages().after(DELAY).to("draft", "2002", Contract.class).amend("from a job");
    }

    private static void sendLetters(ApplicationContext node, DistributedSupervisor supervisor) {
        Tenant.as("acme", () -> {
            node.publishEvent(new Letter("1001", "first"));
            node.publishEvent(new Letter("1001", "second"));
            nudge(supervisor, "1", "replaced");
            nudge(supervisor, "1", "nudge of acme");
            nudge(supervisor, "2", "unwanted by acme");
        });
        Tenant.as("globex", () -> {
            node.publishEvent(new Letter("1001", "third"));
            nudge(supervisor, "2", "nudge of globex");
        });
        nudge(supervisor, "3", "nudge of a job");
        nudge(supervisor, "4", "unwanted by a job");
    }

    private static void nudge(DistributedSupervisor supervisor, String address, String text) {
        supervisor.events().named("nudge/" + address).after(DELAY).publish(new Letter(address, text));
    }
}
