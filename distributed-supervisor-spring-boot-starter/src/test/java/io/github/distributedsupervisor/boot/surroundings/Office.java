package io.github.distributedsupervisor.boot.surroundings;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.internal.witness.NodeWatch;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An application in the recommended set-up, on a database whose clock and failures a test controls. */
@EnableAutoConfiguration
@EnableScheduling
class Office {

    /** What the children have done. */
    static final List<String> DONE = new CopyOnWriteArrayList<>();

    static volatile Duration databaseAhead = Duration.ZERO;
    static volatile Duration newNodesAhead = Duration.ZERO;
    static volatile @Nullable String databaseFailure;

    interface Desk {
        void note(String what);

        int count(@RequestKey String key);

        void remindIn(Duration delay);

        Instant now();
    }

    abstract static class Base implements Desk, Child, Stateful<Integer> {
        private @Nullable ChildContext context;
        private int count;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public void note(String what) {
            DONE.add(what);
        }

        @Override
        public int count(String key) {
            return ++count;
        }

        @Override
        public void remindIn(Duration delay) {
            Objects.requireNonNull(context).remind("reminder", delay);
        }

        @Override
        public void onSchedule(Due due) {
            note(due.name() + " of " + Objects.requireNonNull(context).name());
        }

        @Override
        public Instant now() {
            return Objects.requireNonNull(context).now();
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "desk", onDemand = true)
    static class TransactionalDesk extends Base {}

    @Durable
    @SupervisedChild("durable")
    static class DurableDesk extends Base {}

    @Bean
    DataSource dataSource(Environment environment) {
        String url = environment.getRequiredProperty("spring.datasource.url");
        return new AbstractDataSource() { // of an unknown class, so that the store opens no connections of its own
            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }

            @Override
            public Connection getConnection() throws SQLException {
                return (Connection) controlled(DriverManager.getConnection(url), Connection.class);
            }
        };
    }

    private static Object controlled(Object target, Class<?> type) {
        return Proxy.newProxyInstance(
                Office.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof String sql) {
                        String failure = databaseFailure;
                        if (failure != null) {
                            throw new SQLException(failure);
                        }
                        arguments[0] = sql.replace(
                                "CURRENT_TIMESTAMP",
                                "DATEADD(SECOND, " + databaseAhead.toSeconds() + ", CURRENT_TIMESTAMP)");
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals("createStatement")
                                ? controlled(result, method.getReturnType())
                                : result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    @Bean
    DistributedSupervisorCustomizer clockOfNewNode(HazelcastInstance member) {
        return builder -> setClock(member, newNodesAhead);
    }

    /** Shifts the time of day, but not the monotonic clock. */
    static void setClock(HazelcastInstance member, Duration ahead) {
        ((NodeWatch) Objects.requireNonNull(member.getUserContext().get(ChildWatch.KEY))).clockIsWrongBy(ahead);
    }

    static SupervisorCluster start(int nodes, Class<?> beans) {
        DONE.clear();
        databaseAhead = Duration.ZERO;
        newNodesAhead = Duration.ZERO;
        databaseFailure = null;
        return withoutWeb(() -> SupervisorCluster.builder()
                .nodes(nodes)
                .classes(Office.class, beans)
                .properties(
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
                        "distributed-supervisor.cluster.name=office",
                        "supervisor-test.database=application",
                        "distributed-supervisor.sweep-interval=100ms")
                .start());
    }

    static <T> T withoutWeb(Supplier<T> start) {
        String web = "spring.main.web-application-type";
        System.setProperty(web, "none"); // Spring Boot reads this before the properties of the cluster
        try {
            return start.get();
        } finally {
            System.clearProperty(web);
        }
    }
}
