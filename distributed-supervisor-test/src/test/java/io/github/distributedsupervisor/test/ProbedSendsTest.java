package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProbedSendsTest {

    static class Note {
        transient String text = "";
    }

    /** Sends through an interface outside the application's packages. */
    @Durable(transactional = true)
    static class Sender implements Child {
        private final boolean sendsAtStart;
        private @Nullable ChildContext context;

        Sender(boolean sendsAtStart) {
            this.sendsAtStart = sendsAtStart;
        }

        @Override
        public void onStart(ChildContext given) {
            context = given;
            if (sendsAtStart) {
                send("early");
            }
        }

        @Override
        public Object onCall(Object message) {
            Note note = new Note();
            note.text = "lost";
            send(message.equals("note") ? note : message);
            return "sent";
        }

        @SuppressWarnings("unchecked") // the class has no type argument
        private void send(Object value) {
            Objects.requireNonNull(context)
                    .supervisor()
                    .messages()
                    .after(Duration.ofHours(1))
                    .to(Consumer.class, "7")
                    .accept(value);
        }
    }

    private final ChildProbe<Sender> probe = ChildProbe.of(Sender.class);

    @Test
    void listsOnlyTheMessagesOfCommittedTurns() {
        probe.start(false).failNextCommit();
        assertThatThrownBy(() -> probe.call("first")).isInstanceOf(ChildInvocationException.class);

        assertThat(probe.<String>call("second")).isEqualTo("sent");

        assertThat(probe.sentMessages())
                .containsExactly(new SentMessage("Consumer", "7", "accept", List.of("second"), Duration.ofHours(1)));
    }

    @Test
    void refusesAMessageFromOnStart() {
        assertThatThrownBy(() -> probe.start(true)).hasMessageContaining("not from onStart or onStop");
        assertThat(probe.sentMessages()).isEmpty();
    }

    @Test
    void refusesATransientValueInAClassOfTheChildsPackage() {
        probe.start(false);

        assertThatThrownBy(() -> probe.call("note")).hasMessageContaining("is transient");
        assertThat(probe.sentMessages()).isEmpty();
    }
}
