package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/** The watches of a child that is tested alone. They hear only what the test tells them. */
final class ProbedWatches implements WatchSource {

    private final Set<Open> open = ConcurrentHashMap.newKeySet();

    private final class Open implements Flow.Subscription {
        private final Wanted wanted;
        private final Flow.Subscriber<? super Supplier<List<PresenceChange>>> subscriber;

        Open(Wanted wanted, Flow.Subscriber<? super Supplier<List<PresenceChange>>> subscriber) {
            this.wanted = wanted;
            this.subscriber = subscriber;
        }

        @Override
        public void request(long count) {} // the child takes each change before the next

        @Override
        public void cancel() {
            open.remove(this);
        }
    }

    @Override
    public Flow.Publisher<Supplier<List<PresenceChange>>> changesOf(Wanted wanted) {
        return subscriber -> {
            Open watch = new Open(wanted, subscriber);
            open.add(watch);
            subscriber.onSubscribe(watch);
        };
    }

    /** Returns whether a watch covers the name. */
    boolean tell(PresenceChange change) {
        List<Open> covering = open.stream()
                .filter(watch -> watch.wanted.exact()
                        ? change.name().equals(watch.wanted.text())
                        : change.name().startsWith(watch.wanted.text()))
                .toList();
        Supplier<List<PresenceChange>> changes = () -> List.of(change);
        covering.forEach(watch -> watch.subscriber.onNext(changes));
        return !covering.isEmpty();
    }
}
