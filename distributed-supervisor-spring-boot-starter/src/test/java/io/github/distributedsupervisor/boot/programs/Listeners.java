package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** One durable listener gets the events of all programs, and another takes their steps. */
class Listeners {

    /** The context of each node, by a bean that each attempt has. */
    static final Map<JdbcTemplate, ApplicationEventPublisher> PUBLISHERS = new ConcurrentHashMap<>();

    private final JdbcTemplate jdbc;
    private final DistributedSupervisor supervisor;

    record Happened(String program, String mark) {}

    record Go(String program) {}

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
    @DurableEventListener("hearer")
    void hear(Happened event) {
        Stage.insert(jdbc, event.program(), Aspect.HEARD, event.mark());
    }

    @Transactional
    @DurableEventListener("actor")
    void act(Go event) throws Attempt.CheckedException {
        Script script = Script.RUNNING.get(event.program());
        script.cue.watchTransaction();
        new Attempt(script, jdbc, supervisor, (effect, mark) -> {}).run();
    }

    record Subject(ClusterRunner runner, Script script) implements StarterRunner.Subject {

        @Override
        public void take(Step step, Map<Aspect, Object> seen) {
            Script.RUNNING.put(script.id, script);
            long row = publish(runner, new Go(script.id));
            ClusterRunner.until(
                    "the event is done",
                    () -> runner.jdbc
                                    .queryForList("select id from supervised_message where id = ? and due_at >= 0", row)
                                    .isEmpty()
                            && script.cue.openTransactions.get() == 0);
            seen.put(Aspect.SET_ASIDE, runner.jdbc.update("delete from supervised_message where id = ?", row) > 0);
        }

        private static synchronized long publish(ClusterRunner runner, Go event) {
            ApplicationContext context = runner.cluster.node(0).applicationContext();
            return context.getBean(TransactionTemplate.class).execute(status -> {
                context.publishEvent(event);
                return runner.jdbc.queryForObject(
                        "select max(id) from supervised_message where receiver = 'actor:events'", Long.class);
            });
        }

        @Override
        public void close() {
            Script.RUNNING.remove(script.id);
        }
    }
}
