package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;

/** The children and listeners of {@link InterfacesBenchmark}. */
@EnableAutoConfiguration
@Profile(InterfacesApplication.PROFILE)
class InterfacesApplication {

    static final String PROFILE = "interfaces";

    /** The number of elements in a stream, and of events in a batch. */
    static final int SEVERAL = 10;

    /** @param port where the sender waits for a datagram, which tells it in any process that the work has run */
    record Parcel(String text, int port) {

        void acknowledge() {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), port));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    record Keyed(Parcel parcel) {}

    record Batched(Parcel parcel) {}

    record Failing(Parcel parcel) {}

    @DurableEventListener("plain")
    public void on(Parcel event) {
        event.acknowledge();
    }

    @DurableEventListener(value = "keyed", key = "#event.parcel.port")
    public void on(Keyed event) {
        event.parcel().acknowledge();
    }

    @DurableEventListener(value = "batched", batchSize = 100)
    public void on(List<Batched> events) {
        events.forEach(event -> event.parcel().acknowledge());
    }

    @DurableEventListener("failing")
    public void on(Failing event) {
        throw new IllegalStateException("this listener always fails");
    }

    interface Desk {
        int measure(Parcel parcel);

        Flux<Parcel> copies(Parcel parcel);

        boolean startAndStopLinked();
    }

    interface Socket {
        int send(Parcel parcel);
    }

    @Profile(PROFILE)
    @SupervisedChild("feed")
    static class FeedChild implements Child {}

    @Profile(PROFILE)
    @SupervisedChild(value = "desk", onDemand = true)
    static class DeskChild implements Desk, Child {

        private @Nullable ChildContext context;

        @Override
        public void onStart(ChildContext context) {
            this.context = context;
        }

        @Override
        public boolean startAndStopLinked() {
            ChildContext own = Objects.requireNonNull(context);
            return own.stopLinked(own.startLinked(ChildSpec.of(FeedChild.class)));
        }

        @Override
        public int measure(Parcel parcel) {
            return parcel.text().length();
        }

        @Override
        public Flux<Parcel> copies(Parcel parcel) {
            return Flux.just(parcel).repeat(SEVERAL - 1);
        }
    }

    interface Shelf {
        long put(Parcel parcel);

        long putInTransaction(Parcel parcel);

        long putOnce(@RequestKey String key, Parcel parcel);

        void receive(Parcel parcel);

        long remind(Parcel parcel);
    }

    record Content(long changes, Parcel last) {}

    @Profile(PROFILE)
    @SupervisedEntity("shelf")
    static class ShelfChild extends EntityChild<Content> implements Shelf {

        ShelfChild() {
            super(new Content(0, new Parcel("", 0)));
        }

        @Override
        public long put(Parcel parcel) {
            setState(new Content(state().changes() + 1, parcel));
            return state().changes();
        }

        @Override
        @Transactional
        public long putInTransaction(Parcel parcel) {
            return put(parcel);
        }

        @Override
        public long putOnce(String key, Parcel parcel) {
            return put(parcel);
        }

        @Override
        public void receive(Parcel parcel) {
            put(parcel);
            parcel.acknowledge();
        }

        @Override
        public long remind(Parcel parcel) {
            context().remind("now", Duration.ZERO);
            return put(parcel);
        }

        @Override
        public void onSchedule(Due due) {
            receive(state().last());
        }
    }
}
