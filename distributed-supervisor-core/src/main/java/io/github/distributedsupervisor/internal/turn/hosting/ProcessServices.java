package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that the running children of a node share.
 *
 * @param executor runs children
 * @param timer fires timers and deadlines
 * @param codec decodes messages, encodes answers and states
 * @param limits the largest size of messages, answers and states
 * @param time the clock
 * @param supervisor the supervisor for {@code ChildContext}
 * @param node the local node for {@code ChildContext}
 * @param refs creates references to children by name
 * @param fatal receives errors after which the JVM may be unreliable, on the child's thread
 * @param name the supervisor's name, for the log
 * @param observing calls the message observer; null without one
 * @param permit whether children may run now; called before each start, message and timer, so it must be fast
 * @param calls carries the context of callers and the exceptions of children
 */
public record ProcessServices(
        Executor executor,
        Timer timer,
        MessageCodec codec,
        SizeLimits limits,
        Time time,
        Supplier<DistributedSupervisor> supervisor,
        Supplier<SupervisorNode> node,
        Function<String, ChildRef> refs,
        Consumer<VirtualMachineError> fatal,
        String name,
        @Nullable Observing observing,
        BooleanSupplier permit,
        CallRules calls) {

    /** The same services for children that need another lease. */
    public ProcessServices withPermit(BooleanSupplier other) {
        return new ProcessServices(
                executor, timer, codec, limits, time, supervisor, node, refs, fatal, name, observing, other, calls);
    }
}
