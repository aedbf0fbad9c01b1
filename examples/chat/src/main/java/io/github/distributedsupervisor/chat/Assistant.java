package io.github.distributedsupervisor.chat;

import reactor.adapter.JdkFlowAdapter;
import java.util.concurrent.Flow;
import java.util.List;
import reactor.core.publisher.Flux;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.chat.messages.Message;

/** Continues a conversation with a model of Spring AI. */
record Assistant(ChatModel model) {

static final String NAME = "assistant";

boolean isScripted() { return model instanceof ScriptedModel; }

Flow.Publisher<String> answer(List<Line> conversation) {
 Message[] messages = conversation.stream().map(line -> line.author().equals(NAME) ? new AssistantMessage(line.text()) : new UserMessage(line.text())).toArray(Message[]::new);
 return JdkFlowAdapter.publisherToFlowPublisher(Flux.defer(() -> model.stream(messages)));
}
}
