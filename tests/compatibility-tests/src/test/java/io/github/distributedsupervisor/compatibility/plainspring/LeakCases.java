package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.io.IOException;
import java.sql.Connection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The library's transactions give back their connections and leave their threads clean, whatever a callback throws. */
abstract class LeakCases {

    private final Office office;
    private final Script script = new Script();
    private final List<Connection> used = new CopyOnWriteArrayList<>();

    record Asked(String script) {}

    /** Runs scripts in a listener and in a job. */
    static class Background {

        static volatile String ofJob;

        static void addTo(GenericApplicationContext context) {
            context.registerBean(Background.class);
        }

        @DurableEventListener("script-listener")
        @Transactional(Office.JPA)
        public void on(Asked event) throws Exception {
            Script.CURRENT.set(Script.of(event.script()));
            new DeskBean().runMessage(event.script());
        }

        @Scheduled(initialDelayString = "P1D", fixedDelayString = "P1D")
        @OncePerCluster("script-job")
        @Transactional(Office.JPA)
        public void job() throws Exception {
            on(new Asked(ofJob));
        }
    }

    LeakCases(Office office) {
        this.office = office;
    }

    static Stream<Arguments> failures() {
        Set<Point> points = EnumSet.range(Point.BEFORE_COMMIT, Point.LISTENER_AFTER_ROLLBACK);
        points.add(Point.LISTENER_AFTER_BEGIN);
        points.remove(Point.POST_PERSIST);
        Set<Point> ofHibernate = EnumSet.range(Point.PRE_UPDATE, Point.HIBERNATE_AFTER_COMPLETION);
        return points.stream()
                .flatMap(point -> Stream.of(Office.JPA, Office.JDBC)
                        .filter(manager -> manager.equals(Office.JPA) || !ofHibernate.contains(point))
                        .flatMap(manager -> Stream.of(
                                        new IOException("checked"),
                                        new TransactionSystemException("of Spring"),
                                        new LinkageError("error"))
                                .map(thrown -> Arguments.of(point, manager, thrown))));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aCallLeaksNothing(Point point, String manager, Throwable thrown) {
        boolean withJpa = manager.equals(Office.JPA);
        List<Object> left = new CopyOnWriteArrayList<>();
        failOnceAt(point, withJpa, thrown);
        script.at(Point.OUTER_ADVICE_AFTER, () -> {
            left.addAll(TransactionSynchronizationManager.getResourceMap().values());
            left.add(TransactionSynchronizationManager.isSynchronizationActive());
        });
        Desk child = office.child(script);

        Callable<Object> call = () -> withJpa ? child.runWithJpa(script.id) : child.runWithJdbc(script.id);
        boolean failed = catchThrowable(call::call) != null;

        assertThat(script.trace).contains("thrown");
        assertThat(left).containsOnly(false);
        assertConnectionsAreClosed();
        assertThat(office.database.notes(script)).hasSize(failed ? 0 : 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"message", "listener", "job"})
    void workWithoutACallerLeaksNothing(String work) throws Exception {
        failOnceAt(Point.BEFORE_COMMIT, true, new IOException("checked"));
        CompletableFuture<List<String>> notes = new CompletableFuture<>();
        script.at(Point.EVENT_AFTER_ROLLBACK, () -> notes.complete(office.database.notes(script)));

        switch (work) {
            case "message" -> office.messagesTo(script).runMessage(script.id);
            case "listener" -> office.context.publishEvent(new Asked(script.id));
            default -> runJob();
        }

        Office.await().until(notes::isDone);
        assertThat(notes.get()).isEmpty();
        Office.await().untilAsserted(this::assertConnectionsAreClosed);
    }

    private void runJob() {
        Background.ofJob = script.id;
        Office.await().until(() -> office.supervisor.localChildren().containsKey("script-job"));
        SupervisorOperations operations = office.supervisor.operations();
        operations.runNow(
                "script-job",
                operations.child("script-job").orElseThrow().schedules().get(0).name());
    }

    private void assertConnectionsAreClosed() {
        assertThat(used)
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.isClosed()).isTrue());
    }

    private void failOnceAt(Point point, boolean withJpa, Throwable thrown) {
        office.addItem(script.id);
        script.at(point, () -> {
            if (point.compareTo(Point.BEFORE_COMPLETION) < 0) {
                useConnections();
            }
            if (!script.trace.contains("thrown")) {
                script.trace.add("thrown");
                Script.throwUndeclared(thrown);
            }
        });
        script.method = () -> {
            useConnections();
            office.context.getBean(OfficeApplication.Notes.class).add(script.id);
            TransactionSynchronizationManager.registerSynchronization(office.context.getBean(Callbacks.class));
            office.context.publishEvent(new Callbacks.Happened());
            if (withJpa) {
                Callbacks.listenTo(office.entities);
                office.entities.find(Item.class, script.id).points++;
            }
            if (point.name().endsWith("ROLLBACK")) {
                throw new Desk.Refused(null);
            }
            return "done";
        };
    }

    /** Notes the connection of the transaction, and binds one of another data source to it. */
    private void useConnections() {
        DataSource own = office.context.getBean(DataSource.class);
        for (DataSource source : List.of(own, new DelegatingDataSource(own))) {
            Connection connection = DataSourceUtils.getConnection(source);
            used.add(DataSourceUtils.getTargetConnection(connection));
            DataSourceUtils.releaseConnection(connection, source);
        }
    }
}
