package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** One durable listener gets the events of all programs, and the others take their steps, with and without keys. */
class Listeners {

    /** The context of each node, by a bean that each attempt has. */
    static final Map<JdbcTemplate, ApplicationEventPublisher> PUBLISHERS = new ConcurrentHashMap<>();

    private final JdbcTemplate jdbc;
    private final DistributedSupervisor supervisor;

    record Happened(String program, String mark) {}

    /** Goes with each such event. The filler makes a batch of the two. */
    record Packed(String program, String mark, boolean filler) {}

    record Go(String listener, String program) {}

    Listeners(JdbcTemplate jdbc, DistributedSupervisor supervisor, ApplicationEventPublisher publisher) {
        this.jdbc = jdbc;
        this.supervisor = supervisor;
        PUBLISHERS.put(jdbc, publisher);
    }

    @EventListener(ContextClosedEvent.class)
    void forget() {
        PUBLISHERS.remove(jdbc);
    }

    @Transactional
    @DurableEventListener(value = "hearer", key = "#event.program")
    void hear(Happened event) {
        if (event.mark().equals(Jam.EVENT)) {
            Script.RUNNING.get(Script.key(event.program())).jam.attempt(Jam.EVENT);
            return;
        }
        Stage.insert(jdbc, event.program(), Aspect.HEARD, event.mark());
    }

    /** About half of the batches fail after their SQL. */
    @Transactional
    @DurableEventListener(value = "unpacker", batchSize = 8)
    void unpack(List<Packed> events) {
        events.stream()
                .filter(event -> !event.filler())
                .forEach(event -> Stage.insert(jdbc, event.program(), Aspect.UNPACKED, event.mark()));
        if (events.size() > 1 && events.get(0).mark().hashCode() % 2 == 0) {
            throw Attempt.deadlock();
        }
    }

    @Transactional
    @DurableEventListener(value = "booker", condition = "#a0.listener == 'booker'")
    void booker(Go event) throws Exception {
        act(event);
    }

    @Transactional
    @DurableEventListener(value = "booker1", key = "#a0.program", condition = "#a0.listener == 'booker1'")
    void booker1(Go event) throws Exception {
        act(event);
    }

    @Transactional
    @DurableEventListener(
            value = "booker2",
            key = "#a0.listener",
            concurrencyPerKey = 3,
            condition = "#a0.listener == 'booker2'")
    void booker2(Go event) throws Exception {
        act(event);
    }

    @Transactional
    @DurableEventListener(value = "booker3", key = "#a0.program", condition = "#a0.listener == 'booker3'")
    void booker3(Go event) throws Exception {
        act(event);
    }

    @Transactional
    @DurableEventListener(value = "booker4", batchSize = 2, condition = "#a0.listener == 'booker4'")
    void booker4(List<Go> events) throws Exception {
        act(events);
    }

    @DurableEventListener(value = "mailer", condition = "#a0.listener == 'mailer'")
    void mailer(Go event) throws Exception {
        act(event);
    }

    @DurableEventListener(value = "mailer1", key = "#a0.program", condition = "#a0.listener == 'mailer1'")
    void mailer1(Go event) throws Exception {
        act(event);
    }

    @DurableEventListener(
            value = "mailer2",
            key = "#a0.listener",
            concurrencyPerKey = 3,
            condition = "#a0.listener == 'mailer2'")
    void mailer2(Go event) throws Exception {
        act(event);
    }

    @DurableEventListener(value = "mailer3", key = "#a0.program", condition = "#a0.listener == 'mailer3'")
    void mailer3(Go event) throws Exception {
        act(event);
    }

    @DurableEventListener(value = "mailer4", batchSize = 2, condition = "#a0.listener == 'mailer4'")
    void mailer4(List<Go> events) throws Exception {
        act(events);
    }

    /** The listener that the programs of a kind share. */
    static String shared(Kind kind) {
        return kind.isTransactional() ? "booker" : "mailer";
    }

    /** The listeners that one program at a time may move, block or restart. */
    static List<String> forLoan(Kind kind) {
        return IntStream.rangeClosed(1, 4).mapToObj(i -> shared(kind) + i).toList();
    }

    private void act(List<Go> events) throws Exception {
        for (Go event : events) {
            act(event);
        }
    }

    private void act(Go event) throws Exception {
        Script script = Script.RUNNING.get(Script.key(event.program()));
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            script.cue.watchTransaction();
        }
        new Attempt(script, jdbc, supervisor, (effect, mark) -> {}).run();
    }
}
