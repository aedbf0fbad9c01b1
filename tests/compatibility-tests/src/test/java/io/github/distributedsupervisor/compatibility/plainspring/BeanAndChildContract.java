package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the same method as a bean and as a child, and compares rows, results and the order of callbacks. */
abstract class BeanAndChildContract {

    /** An exception there reaches the caller of a bean. A child logs it, because its result is saved. */
    private static final Set<Point> AFTER_THE_COMMIT =
            Set.of(Point.HIBERNATE_AFTER_COMPLETION, Point.AFTER_COMMIT, Point.LISTENER_AFTER_COMMIT);

    private final Office office;
    private final String manager;

    enum Ending {
        RESULT(true),
        CHECKED_EXCEPTION(true),
        BUSINESS_EXCEPTION(false),
        CRASH(false),
        ROLLBACK_ONLY(false),
        CAUGHT_FAILURE_OF_A_BEAN(false),
        DUPLICATE_AT_THE_COMMIT(false);

        final boolean commits;

        Ending(boolean commits) {
            this.commits = commits;
        }
    }

    private record Seen(String result, List<String> callbacks, List<String> notes, List<String> items) {
        boolean committed() {
            return notes.contains(Point.METHOD.name());
        }
    }

    BeanAndChildContract(Office office, String manager) {
        this.office = office;
        this.manager = manager;
    }

    @ParameterizedTest
    @EnumSource
    void eachEndingGivesTheSame(Ending ending) {
        Seen ofBean = onBean(script(ending));

        assertThat(ofBean.committed()).isEqualTo(ending.commits);
        assertThat(onChild(script(ending))).usingRecursiveComparison().isEqualTo(ofBean);
    }

    /** After an exception of {@code afterBegin}, Spring leaves the transaction open. */
    @ParameterizedTest
    @EnumSource(names = "LISTENER_AFTER_BEGIN", mode = EnumSource.Mode.EXCLUDE)
    void anExceptionAtEachPointGivesTheSame(Point point) {
        Supplier<Script> failing = () -> {
            Script script = script(point.name().endsWith("AFTER_ROLLBACK") ? Ending.BUSINESS_EXCEPTION : Ending.RESULT);
            script.at(point, () -> {
                throw new Desk.Refused(null);
            });
            return script;
        };

        Seen ofBean = onBean(failing.get());
        Seen ofChild = onChild(failing.get());

        if (AFTER_THE_COMMIT.contains(point)) {
            assertThat(ofChild.result()).isEqualTo("5 points in version 1");
            assertThat(ofChild)
                    .usingRecursiveComparison()
                    .ignoringFields("result", "callbacks")
                    .isEqualTo(ofBean);
        } else {
            assertThat(ofChild).usingRecursiveComparison().isEqualTo(ofBean);
        }
    }

    @Test
    void theScriptsReachEachPoint() {
        Set<Point> missed = EnumSet.allOf(Point.class);
        for (Ending ending : List.of(Ending.RESULT, Ending.CRASH)) {
            Script script = script(ending);
            script.everywhere = missed::remove;
            onBean(script);
        }

        assertThat(missed)
                .isEqualTo(
                        hasJpa()
                                ? Set.of(Point.SAVEPOINT_THAT_ROLLS_BACK)
                                : EnumSet.range(Point.PRE_UPDATE, Point.HIBERNATE_AFTER_COMPLETION));
    }

    /** Spring does not roll back then, and with JDBC the SQL of a bean commits although its caller gets the exception. */
    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMIT", "LISTENER_BEFORE_COMMIT"})
    void aTransactionExceptionOfACallbackCommitsNoSqlWithoutTheState(Point point) {
        Script script = script(Ending.RESULT);
        script.everywhere = each -> {};
        script.at(Point.METHOD, () -> office.note(script, Point.METHOD));
        script.at(point, () -> {
            throw new UnexpectedRollbackException("of a further transaction");
        });

        assertThat(outcomeOf(office.child(script), script)).contains("UnexpectedRollbackException");

        office.assertCommitted(script, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMIT", "BEFORE_COMPLETION", "LISTENER_BEFORE_COMMIT"})
    void aCallbackThatMarksTheTransactionRollsBackTheStateToo(Point point) {
        Script script = script(Ending.RESULT);
        script.everywhere = each -> {};
        script.at(Point.METHOD, () -> office.note(script, Point.METHOD));
        script.at(
                point,
                () -> within(Propagation.REQUIRED, Point.JOINED_TRANSACTION, TransactionStatus::setRollbackOnly));

        assertThat(outcomeOf(office.child(script), script)).contains("UnexpectedRollbackException");

        office.assertCommitted(script, 0);
    }

    private Seen onBean(Script script) {
        return seen(office.bean, script);
    }

    private Seen onChild(Script script) {
        Seen seen = seen(office.child(script), script);
        assertThat(office.child(script).count()).as("the state").isEqualTo(seen.committed() ? 1 : 0);
        if (seen.committed()) {
            assertThat(outcomeOf(office.child(script), script))
                    .as("the receipt")
                    .isEqualTo(seen.result());
            assertThat(script.runs).hasSize(1);
        }
        return seen;
    }

    private Seen seen(Desk desk, Script script) {
        String result = outcomeOf(desk, script);
        List<String> notes = office.database.notes(script);
        assertThat(office.received(script))
                .as("the messages, against the INSERTs at the same places")
                .containsExactlyInAnyOrderElementsOf(notes);
        return new Seen(
                result,
                List.copyOf(script.trace),
                notes,
                office.database.column(
                        "select concat(points, ' ', version) from item where id like ? order by id", script.id + "%"));
    }

    private String outcomeOf(Desk desk, Script script) {
        try {
            return String.valueOf(hasJpa() ? desk.runWithJpa(script.id) : desk.runWithJdbc(script.id));
        } catch (ChildInvocationException e) {
            return e.remoteType();
        } catch (Exception e) {
            return e.getClass().getName();
        }
    }

    /** See {@link Script#annotations}. */
    boolean usesAnnotations() {
        return false;
    }

    private boolean hasJpa() {
        return manager.equals(Office.JPA);
    }

    /** Inserts a row and sends a message at each point. */
    private Script script(Ending ending) {
        Script script = new Script();
        script.annotations = usesAnnotations();
        office.addItem(script.id);
        script.everywhere = point -> {
            office.note(script, point);
            office.send(script, point);
        };
        script.method = () -> {
            Script.reach(
                    Point.METHOD,
                    TransactionAspectSupport.currentTransactionStatus().isNewTransaction());
            TransactionSynchronizationManager.registerSynchronization(office.context.getBean(Callbacks.class));
            office.context.publishEvent(new Callbacks.Happened());
            within(Propagation.REQUIRED, Point.JOINED_TRANSACTION, status -> {});
            within(Propagation.REQUIRES_NEW, Point.NEW_TRANSACTION, status -> {});
            within(Propagation.REQUIRES_NEW, Point.NEW_TRANSACTION_THAT_ROLLS_BACK, TransactionStatus::setRollbackOnly);
            within(Propagation.NOT_SUPPORTED, Point.SUSPENDED_TRANSACTION, status -> {});
            Object result = hasJpa() ? changeWithJpa(script) : changeWithJdbc(script);
            Script.reach(Point.END_OF_METHOD);
            end(script, ending);
            return result;
        };
        return script;
    }

    private Object changeWithJdbc(Script script) {
        within(Propagation.NESTED, Point.SAVEPOINT_THAT_ROLLS_BACK, TransactionStatus::setRollbackOnly);
        office.jdbc.update("update item set points = 5, version = 1 where id = ?", script.id);
        return "5 points in version 1";
    }

    private Object changeWithJpa(Script script) {
        Callbacks.listenTo(office.entities);
        Item item = office.entities.find(Item.class, script.id);
        item.points = 5;
        for (int i = 0; i < 3; i++) {
            office.entities.persist(new Item(script.id + i, script.id + i));
        }
        return item;
    }

    private void end(Script script, Ending ending) throws IOException {
        switch (ending) {
            case RESULT -> {}
            case CHECKED_EXCEPTION -> throw new IOException("checked");
            case BUSINESS_EXCEPTION -> throw new Desk.Refused(null);
            case CRASH -> throw new IllegalStateException("crash");
            case ROLLBACK_ONLY ->
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            case CAUGHT_FAILURE_OF_A_BEAN ->
                within(Propagation.REQUIRED, Point.JOINED_TRANSACTION, TransactionStatus::setRollbackOnly);
            case DUPLICATE_AT_THE_COMMIT -> script.at(Point.BEFORE_COMMIT, () -> addDuplicate(script));
        }
    }

    private void addDuplicate(Script script) {
        if (hasJpa()) {
            office.entities.persist(new Item(script.id + "twin", script.id));
        } else {
            office.jdbc.update("insert into item select * from item where id = ?", script.id);
        }
    }

    private void within(Propagation propagation, Point point, Consumer<TransactionStatus> end) {
        TransactionTemplate template =
                new TransactionTemplate(office.context.getBean(manager, PlatformTransactionManager.class));
        template.setPropagationBehavior(propagation.value());
        template.executeWithoutResult(status -> {
            Script.reach(point);
            end.accept(status);
        });
    }
}
