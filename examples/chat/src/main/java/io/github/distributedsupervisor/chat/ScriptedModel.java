package io.github.distributedsupervisor.chat;

import java.time.Duration;
import java.util.List;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.Prompt;
import reactor.core.publisher.Flux;

/** Stands in for a language model: it gives the same answer to each question, word by word. */
final class ScriptedModel implements ChatModel {

    private static final String ANSWER = "I am only a script, but my words take the same way as those of a real model. "
            + "The room reads them one by one, adds each to its state, and streams them to every open page. "
            + "It answers other calls meanwhile, so you can keep writing. Press Stop, and the room cancels me. "
            + "Stop the node of this room, and the conversation continues on another one.";

    @Override
    public ChatResponse call(Prompt prompt) {
        return responseOf(ANSWER);
    }

    @Override
    public Flux<ChatResponse> stream(Prompt prompt) {
        return Flux.fromArray(ANSWER.split("(?<= )"))
                .delayElements(Duration.ofMillis(150))
                .map(ScriptedModel::responseOf);
    }

    private static ChatResponse responseOf(String text) {
        return new ChatResponse(List.of(new Generation(new AssistantMessage(text))));
    }
}
