package io.github.distributedsupervisor.boot.messages;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.MessageSetAsideEvent;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** An application whose children send and receive durable messages. */
@EnableAutoConfiguration
@EnableMethodSecurity
class Post {

    /** The lines on which a receiver crashes, and those for which it asks for a repetition. */
    static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();

    static final Set<String> BUSY = ConcurrentHashMap.newKeySet();

    /** What a receiver waits for when it has accepted a line. */
    static final Map<String, CompletableFuture<?>> HELD = new ConcurrentHashMap<>();

    /** The ids of the attempts to mail a line. */
    static final Map<String, List<String>> MAILED = new ConcurrentHashMap<>();

    static final List<FailedMessage> SET_ASIDE = new CopyOnWriteArrayList<>();

    /** The traces that receivers have continued. */
    static final List<String> TRACES = new CopyOnWriteArrayList<>();

    static final ThreadLocal<String> TRACE = new ThreadLocal<>();

    static class Refused extends RuntimeException {
        Refused(String message) {
            super(message);
        }
    }

    interface Log {
        /** Also writes a row. */
        void book(String line);

        /** Has no transaction of its own. */
        @FormerName("jot")
        void note(String line);

        void mail(String line);

        void close();

        void noteUser();

        void noteAsAdmin();

        void take(Object anything);

        void forward(String to, String line, boolean crash);

        void forwardThroughService(String to);

        void forwardInTransaction(String to, String line, boolean refuse) throws Refused;

        List<String> lines();
    }

    abstract static class Base implements Log, Child, Stateful<List<String>> {
        private final JdbcClient jdbc;
        private List<String> lines = new ArrayList<>();
        private ChildContext context;

        @Autowired
        private TransactionTemplate service;

        Base(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public void onStart(ChildContext started) {
            context = started;
            if (started.id().startsWith("unknown")) {
                throw new Refused("no log " + started.id());
            }
        }

        @Override
        @Transactional
        public void book(String line) {
            jdbc.sql("insert into booked (log, line) values (?, ?)")
                    .params(context.id(), line)
                    .update();
            note(line);
        }

        @Override
        public void note(String line) {
            lines.add(line);
            if (line.startsWith("refused")) {
                throw new Refused(line);
            } else if (BROKEN.contains(line)) {
                throw new IllegalStateException("broken by " + line);
            } else if (line.equals("conflict")) {
                throw new CannotAcquireLockException("always locked");
            } else if (BUSY.remove(line)) {
                throw new RetryLaterException("busy");
            }
            HELD.getOrDefault(line, CompletableFuture.completedFuture(null)).join();
        }

        @Override
        public void mail(String line) {
            MAILED.computeIfAbsent(line, key -> new CopyOnWriteArrayList<>()).add(context.messageId());
            note(line);
        }

        @Override
        public void noteUser() {
            note(MDC.get("user"));
        }

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public void noteAsAdmin() {
            note(SecurityContextHolder.getContext().getAuthentication().getName());
        }

        @Override
        public void close() {
            context.terminate();
        }

        @Override
        public void take(Object anything) {}

        @Override
        public void forward(String to, String line, boolean crash) {
            lines.add("sent " + line);
            context.supervisor().messages().to("log", to, Log.class).book(line);
            if (crash) {
                throw new IllegalStateException("as asked");
            }
        }

        @Override
        public void forwardThroughService(String to) {
            service.executeWithoutResult(status -> forward(to, "a", false));
        }

        @Override
        @Transactional
        public void forwardInTransaction(String to, String line, boolean refuse) {
            forward(to, line, false);
            if (refuse) {
                throw new Refused(line);
            }
        }

        @Override
        public List<String> lines() {
            return List.copyOf(lines);
        }

        @Override
        public List<String> captureState() {
            return lines();
        }

        @Override
        public void restoreState(List<String> state) {
            lines = new ArrayList<>(state);
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "log", onDemand = true, answers = Refused.class)
    static class LogChild extends Base {
        LogChild(JdbcClient jdbc) {
            super(jdbc);
        }
    }

    @Durable(transactional = true)
    @SupervisedChild("started")
    static class StartedLog extends Base {
        StartedLog(JdbcClient jdbc) {
            super(jdbc);
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild(value = "durable", onDemand = true)
    static class DurableLog extends Base {
        DurableLog(JdbcClient jdbc) {
            super(jdbc);
        }
    }

    @Bean
    ObservationHandler<Observation.Context> tracer() {
        return new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                if (context instanceof SenderContext<?> sender && TRACE.get() != null) {
                    inject(sender);
                } else if (context instanceof ReceiverContext<?> receiver) {
                    TRACES.add(extract(receiver));
                }
            }
        };
    }

    private static <C> void inject(SenderContext<C> sender) {
        sender.getSetter().set(sender.getCarrier(), "traceparent", TRACE.get());
    }

    private static <C> String extract(ReceiverContext<C> receiver) {
        return receiver.getGetter().get(receiver.getCarrier(), "traceparent");
    }

    @EventListener
    void on(MessageSetAsideEvent event) {
        SET_ASIDE.add(event.message());
    }

    static SupervisorCluster start(int nodes, List<String> properties) {
        return Clusters.start(
                Post.class,
                nodes,
                Stream.concat(
                                Stream.of(
                                        "distributed-supervisor.store.initialize-schema=always",
                                        "distributed-supervisor.cluster.name=post-" + UUID.randomUUID(),
                                        "distributed-supervisor.sweep-interval=200ms",
                                        "distributed-supervisor.propagate=mdc,security",
                                        "management.endpoints.web.exposure.include=supervisor,health",
                                        "distributed-supervisor.messages.max-attempts=3",
                                        "distributed-supervisor.messages.initial-delay=10ms",
                                        "distributed-supervisor.call-timeout=60s"),
                                properties.stream())
                        .toList());
    }
}
