package io.github.distributedsupervisor.boot.internal.streams;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sees the failure of a {@code Mono} or a stream before its subscriber does. Can be loaded without Reactor. */
public final class ReactorFailures {

    private ReactorFailures() {}

    public static boolean canWatch(Method method) {
        Class<?> type = method.getReturnType();
        return type.getName().equals("reactor.core.publisher.Mono") || ReactorStreams.isStream(type);
    }

    public static Object watched(Object result, Consumer<Throwable> watcher) {
        return WithReactor.watched(result, watcher);
    }

    private static final class WithReactor {

        static Object watched(Object result, Consumer<Throwable> watcher) {
            if (result instanceof Mono<?> mono) {
                return mono.doOnError(watcher);
            }
            return result instanceof Publisher<?> publisher
                    ? Flux.from(publisher).doOnError(watcher)
                    : KotlinFlows.toFlow(KotlinFlows.toFlux(result).doOnError(watcher));
        }
    }
}
