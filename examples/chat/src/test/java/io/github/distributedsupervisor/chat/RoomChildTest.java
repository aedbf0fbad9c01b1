package io.github.distributedsupervisor.chat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.test.ChildProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.prompt.Prompt;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

class RoomChildTest {

    private final Sinks.Many<String> tokens = Sinks.many().multicast().directBestEffort();
    private final ChatModel model = new ChatModel() {
        @Override
        public ChatResponse call(Prompt prompt) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Flux<String> stream(Message... messages) {
            return tokens.asFlux();
        }
    };
    private final ChildProbe<RoomChild> probe = ChildProbe.of(
                    RoomChild.class, arguments -> new RoomChild(new Assistant(model)))
            .start();
    private final Room room = probe.as(Room.class);

    @BeforeEach
    void beginAnAnswer() {
        room.ask("guest", "why?");
        tokens.tryEmitNext("because");
        probe.advance(Duration.ZERO);
    }

    private List<String> textsAfter(long id) {
        List<String> texts = new ArrayList<>();
        room.lines(id).map(Line::text).subscribe(texts::add).dispose();
        return texts;
    }

    @Test
    void stopCancelsTheModel() {
        room.say("guest", "enough");
        room.stopAnswer();

        assertThat(tokens.currentSubscriberCount()).isZero();
        assertThat(textsAfter(0)).containsExactly("why?", "enough", "because [stopped]");
    }

    @Test
    void moveKeepsTheBeginningOfAnAnswer() {
        probe.move();

        assertThat(tokens.currentSubscriberCount()).isZero();
        assertThat(textsAfter(1)).containsExactly("because [interrupted]");
    }
}
