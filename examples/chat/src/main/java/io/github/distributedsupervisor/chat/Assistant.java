package io.github.distributedsupervisor.chat;

import java.util.List;
import java.util.concurrent.Flow;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.chat.model.ChatModel;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/** Continues a conversation with a model of Spring AI. */
record Assistant(ChatModel model) {

    static final String NAME = "assistant";

    boolean isScripted() {
        return model instanceof ScriptedModel;
    }

    Flow.Publisher<String> answer(List<Line> conversation) {
        Message[] messages = conversation.stream()
                .map(line ->
                        line.author().equals(NAME) ? new AssistantMessage(line.text()) : new UserMessage(line.text()))
                .toArray(Message[]::new);
        return JdkFlowAdapter.publisherToFlowPublisher(Flux.defer(() -> model.stream(messages)));
    }
}
