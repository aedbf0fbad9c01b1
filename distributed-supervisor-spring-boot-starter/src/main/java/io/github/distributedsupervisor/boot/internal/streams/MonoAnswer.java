package io.github.distributedsupervisor.boot.internal.streams;

import io.github.distributedsupervisor.boot.internal.context.ReactorUser;
import io.github.distributedsupervisor.internal.support.LaterAnswer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets methods in the interface of a child return a {@code Mono}. Each subscription sends one message to the child. */
public final class MonoAnswer implements LaterAnswer {

    /** Called by {@link java.util.ServiceLoader}. */
    public MonoAnswer() {}

    @Override
    public boolean supports(Class<?> returnType) {
        return returnType.getName().equals("reactor.core.publisher.Mono"); // works without Reactor, too
    }

    @Override
    public Object of(Supplier<CompletableFuture<@Nullable Object>> call) {
        return ReactorUser.calling(call);
    }

    @Override
    public CompletionStage<?> toStage(Object answer) {
        return ReactorUser.subscribe(answer);
    }
}
