package io.github.distributedsupervisor.chat;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.chat.messages.Message;

/** Start it twice, on two ports, and the nodes share the rooms. */
@SpringBootApplication public class ChatApplication {

public static void main(String[] arguments) { SpringApplication.run(ChatApplication.class, arguments); }

@Bean Assistant assistant(ObjectProvider<ChatModel> configured) { return new Assistant(configured.getIfAvailable(ScriptedModel::new)); }
}
