package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The changes of one watch, which the thread of the tracker emits on demand.
 *
 * @param mostEvents how many changes an element has at most
 * @param describe runs on the thread of the watcher
 */
record ChangePublisher(
        Tracker tracker,
        Selection selection,
        Supplier<WatchQueue> queue,
        int mostEvents,
        Function<List<WatchQueue.Event>, List<PresenceChange>> describe)
        implements Flow.Publisher<Supplier<List<PresenceChange>>> {

    @Override
    public void subscribe(Flow.Subscriber<? super Supplier<List<PresenceChange>>> subscriber) {
        Watchers.Watcher watcher = new Watchers.Watcher(selection, mostEvents, events -> {
            Supplier<List<PresenceChange>> changes = () -> describe.apply(events);
            subscriber.onNext(changes);
        });
        subscriber.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long elements) {
                tracker.request(watcher, elements);
            }

            @Override
            public void cancel() {
                tracker.cancel(watcher);
            }
        });
        tracker.watch(watcher, queue);
    }
}
