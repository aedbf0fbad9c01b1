package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ProbedLife} finds around itself: alone in a probe, or shared with the other children of a test.
 *
 * @param threads takes what is called after each new task
 * @param application its transactions write no row
 * @param refs null for a child that is alone
 * @param ended gets the last record of each child that ends
 */
record ProbedWorld(
        String name,
        HandTime time,
        Agenda agenda,
        Roster roster,
        Function<Runnable, TestThread> threads,
        MessageCodec codec,
        CallRules calls,
        Settings settings,
        Supplier<Transactions> application,
        MemoryMessages messages,
        EventDispatcher events,
        Supplier<DistributedSupervisor> supervisor,
        @Nullable Function<String, ChildRef> refs,
        Consumer<ChildRecord> ended) {

    Exception failureOf(String child, Reply reply, List<Class<?>> declared) {
        if (reply instanceof Reply.Failed failed) {
            return calls.reader().read(child, failed, declared);
        }
        return reply instanceof Reply.Refused
                ? new ChildUnavailableException("child '" + child + "' has ended")
                : Messenger.failureOf(child, reply);
    }

    /** Sends a call, and completes with what its reply means. */
    CompletableFuture<@Nullable Object> answerOf(
            String child, List<Class<?>> declared, Consumer<Consumer<Reply>> send) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        send.accept(reply -> {
            if (reply instanceof Reply.Answer answered) {
                answer.complete(codec.decode(answered.payload().bytes(codec)));
            } else if (!(reply instanceof Reply.Accepted)) {
                answer.completeExceptionally(failureOf(child, reply, declared));
            }
        });
        return answer;
    }

    boolean isShared() {
        return refs != null;
    }
}
