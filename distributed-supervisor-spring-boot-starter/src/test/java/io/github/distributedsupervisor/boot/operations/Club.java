package io.github.distributedsupervisor.boot.operations;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** An application whose members get mails. Tests switch its failures on by the ids of the members. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@Import(Club.Mailer.class)
class Club {

    static final Set<String> MAILS = ConcurrentHashMap.newKeySet();
    static final Set<String> BOUNCING = ConcurrentHashMap.newKeySet();
    static final Set<String> BROKEN_STARTS = ConcurrentHashMap.newKeySet();
    static final Set<String> BROKEN_REMINDERS = ConcurrentHashMap.newKeySet();

    /** Runs in the listener before a mail is sent. */
    static volatile Consumer<String> beforeMail = id -> {};

    /** The members whose departure has reached the archive. */
    static final Set<String> ARCHIVED = ConcurrentHashMap.newKeySet();

    /** Runs in a second listener for a departure. */
    static volatile Consumer<String> onDeparture = id -> {};

    record Welcome(String id) {}

    record Departure(String id) {}

    record State(String note, int reminders) {}

    interface Member {
        void note(String text);

        State read();

        void welcome(String id);

        void leave();

        void tell(String other, Duration delay);

        void remindIn(Duration delay);

        @Nullable
        String nameInLogs();
    }

    @SupervisedEntity("member")
    static class MemberChild extends EntityChild<State> implements Member {

        private final ApplicationEventPublisher events;

        MemberChild(ApplicationEventPublisher events) {
            super(new State("", 0));
            this.events = events;
        }

        @Override
        public void onStart(ChildContext started) {
            if (BROKEN_STARTS.contains(id())) {
                throw new IllegalStateException("the registry is down");
            }
        }

        @Override
        public void note(String text) {
            setState(new State(text, state().reminders()));
        }

        @Override
        public State read() {
            return state();
        }

        @Override
        public void welcome(String id) {
            events.publishEvent(new Welcome(id));
        }

        @Override
        public void leave() {
            events.publishEvent(new Departure(id()));
        }

        @Override
        public void tell(String other, Duration delay) {
            context()
                    .supervisor()
                    .messages()
                    .after(delay)
                    .to("member", other, Member.class)
                    .note("told");
        }

        @Override
        public void remindIn(Duration delay) {
            context().remind("dues", delay);
        }

        @Override
        public void onSchedule(Due due) {
            if (BROKEN_REMINDERS.contains(id())) {
                throw new IllegalStateException("the bank is down");
            }
            setState(new State(state().note(), state().reminders() + 1));
        }

        @Override
        public @Nullable String nameInLogs() {
            return MDC.get("child");
        }
    }

    static class Mailer {

        @DurableEventListener(value = "mail", concurrency = 1)
        void send(Welcome event) {
            if (BOUNCING.contains(event.id())) {
                throw new IllegalStateException("the mail has bounced");
            }
            beforeMail.accept(event.id());
            MAILS.add(event.id());
        }

        @DurableEventListener("records")
        void archive(Departure event) {
            ARCHIVED.add(event.id());
        }

        @DurableEventListener("departure")
        void depart(Departure event) {
            onDeparture.accept(event.id());
        }
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }
}
