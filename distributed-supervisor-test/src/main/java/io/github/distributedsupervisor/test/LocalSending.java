package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.SendingNode;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** Lets the sender of a real node check and encode durable messages without a cluster. They wait for the test. */
interface LocalSending extends SendingNode {

    @Override
    default @Nullable Observing observing() {
        return null;
    }

    /** The interface stands for a type that the test lacks. */
    @Override
    default String typeWith(Class<?> api, String method) {
        boolean known = types().known().stream()
                .flatMap(type -> types().classOf(type).stream())
                .anyMatch(api::isAssignableFrom);
        return known ? types().typeWith(api, method) : api.getSimpleName();
    }

    @Override
    default boolean isKnownElsewhere(String type) {
        return true;
    }

    @Override
    default Runnable sending(MessageTable.NewMessage message, boolean creates) {
        return () -> {};
    }

    static MessageContent contentOf(MessageTable.NewMessage message) {
        try {
            return MessageContent.of(message.content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Decodes a message that is committed now. */
    default SentMessage describe(MessageTable.NewMessage message) {
        long delay = message.delayed() ? message.dueSince() - time().epochMillis() : 0;
        MessageContent content = contentOf(message);
        return new SentMessage(
                MessageTable.typeOf(message.receiver()),
                EntityName.idOf(content.headers().getOrDefault(MessageContent.RECEIVER, message.receiver())),
                content.signature().replaceFirst("\\(.*", ""),
                Collections.unmodifiableList(Arrays.asList(content.decode(types().codec()))),
                Duration.ofMillis(Math.max(0, delay)));
    }
}
