package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.util.executor.ExecutorType;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Puts a {@link TlsStream} between the socket and Hazelcast's handlers of each channel, and limits the handshakes. */
final class TlsChannels {

    static final int HANDSHAKE_SECONDS = 10;
    /** Incoming ones. Beyond this the oldest gives way, so that silent connections cannot keep nodes out. */
    static final int MOST_HANDSHAKES = 128;

    private static final int THREADS = 2;
    private static final int MOST_STEPS = 1024;
    /** How long a refused connection stays open, so that the peer can read why. It also slows down the next attempt. */
    private static final int LINGER_MILLIS = 500;

    /** Decides about peers without TLS, and hears how the handshakes end that this node has begun. */
    interface Member {
        /** Whether a connection that this node opens to the peer is plain. */
        boolean isPlain(Address peer);

        /** Whether greetings without TLS are no mistake now. They are refused all the same. */
        boolean expectsPlain();

        /** Whether the keys are generated. Any application on the machine may then try the port, and is no mistake. */
        boolean hasProcessKey();

        void accepted(Address peer);

        /** Is called before the connection is closed. */
        void refused(Address peer, TlsFailure failure);

        /** Is called after the connection was closed. */
        void unanswered(Address peer);
    }

    private final String node;
    private final Supplier<SSLContext> contexts;
    private final Member member;
    private final ExecutionService timers;
    private final Executor slowSteps;
    private final FailureLog log = new FailureLog(System::nanoTime);
    private final Set<Link> incoming = new LinkedHashSet<>();

    TlsChannels(String node, Supplier<SSLContext> contexts, ExecutionService executors, Member member) {
        this.node = node;
        this.contexts = contexts;
        this.member = member;
        this.timers = executors;
        // threads for nothing else, which end with the member
        this.slowSteps = executors.register("supervisor-tls", THREADS, MOST_STEPS, ExecutorType.CONCRETE);
    }

    ChannelInitializer around(ChannelInitializer plain) {
        return channel -> {
            Address target = channel.isClientMode()
                    ? (Address) Objects.requireNonNull(channel.attributeMap().get(Address.class))
                    : null;
            if (target != null && member.isPlain(target)) {
                plain.initChannel(channel);
                return;
            }
            Link link = new Link(channel, target);
            channel.inboundPipeline().addLast(new Decrypt(link));
            plain.initChannel(channel);
            channel.outboundPipeline().addLast(new Encrypt(link));
            link.limit();
        };
    }

    /** Returns the handshake that must give way, if any. */
    private synchronized @Nullable Link admit(Link link) {
        incoming.add(link);
        if (incoming.size() <= MOST_HANDSHAKES) {
            return null;
        }
        Link oldest = incoming.iterator().next();
        incoming.remove(oldest);
        return oldest;
    }

    private synchronized void forget(Link link) {
        incoming.remove(link);
    }

    /** One connection, and the end of its handshake. */
    private final class Link implements TlsStream.Listener {

        private final Channel channel;
        /** Null if the peer has connected to this node. */
        private final @Nullable Address target;

        private final TlsStream stream;
        private final AtomicBoolean decided = new AtomicBoolean();
        private volatile boolean established;
        private volatile @Nullable Future<?> timer;

        Link(Channel channel, @Nullable Address target) {
            this.channel = channel;
            this.target = target;
            this.stream = new TlsStream(channel.isClientMode(), contexts, this::runIfOpen, this);
        }

        private void runIfOpen(Runnable step) {
            slowSteps.execute(() -> {
                if (!channel.isClosed()) {
                    step.run();
                }
            });
        }

        void limit() {
            timer = timers.schedule(() -> giveUp(Kind.TOO_SLOW), HANDSHAKE_SECONDS, TimeUnit.SECONDS);
            channel.addCloseListener(closed -> release());
            Link oldest = target == null ? admit(this) : null;
            if (oldest != null) {
                oldest.giveUp(Kind.CROWDED);
            }
        }

        private void release() {
            forget(this);
            Future<?> limit = timer;
            if (limit != null) {
                limit.cancel(false);
            }
        }

        private void giveUp(Kind why) {
            if (established || channel.isClosed()) {
                return;
            }
            boolean first = tell(TlsFailure.of(why));
            close();
            if (first && target != null) {
                member.unanswered(target);
            }
        }

        @Override
        public void canContinue() {
            channel.inboundPipeline().wakeup();
            channel.outboundPipeline().wakeup();
        }

        @Override
        public void established() {
            established = true;
            release();
            if (decided.compareAndSet(false, true) && target != null) {
                member.accepted(target);
            }
        }

        @Override
        public boolean answersPlain() {
            return member.expectsPlain() || !member.hasProcessKey();
        }

        @Override
        public void failed(TlsFailure failure) {
            refused(failure);
            if (target == null && failure.kind() == Kind.PLAIN && !answersPlain()) {
                endOutput();
            }
            Future<?> unused = timers.schedule(this::close, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }

        /** Closing resets the connection, of which the other Hazelcast would warn at each of its searches. */
        private void endOutput() {
            try {
                channel.socket().shutdownOutput();
            } catch (IOException e) {
                // the peer has gone
            }
        }

        /**
         * The socket has ended. Closing it here saves Hazelcast's warning. Probes of the port and refused peers end like
         * this, so an incoming connection is not logged.
         */
        void broken() {
            if (established || channel.isClosed()) {
                return;
            }
            if (target != null) {
                refused(TlsFailure.of(Kind.CLOSED));
            }
            close();
        }

        private void refused(TlsFailure failure) {
            if (tell(failure) && target != null) {
                member.refused(target, failure);
            }
        }

        /** Only the first outcome of a handshake counts. */
        private boolean tell(TlsFailure failure) {
            boolean first = decided.compareAndSet(false, true);
            boolean expected = target == null && failure.kind() == Kind.PLAIN && member.expectsPlain();
            if (first && !expected) {
                Level level = target == null && member.hasProcessKey() ? Level.INFO : Level.WARN;
                log.tell(level, node, peer(), member.hasProcessKey() ? failure.ofProcessKeys() : failure);
            }
            return first;
        }

        private String peer() {
            if (target != null) {
                return target.toString();
            }
            return channel.remoteSocketAddress() instanceof InetSocketAddress from ? from.getHostString() : "a peer";
        }

        private void close() {
            ((ServerConnection) Objects.requireNonNull(channel.attributeMap().get(ServerConnection.class)))
                    .close("The TLS handshake has failed", null);
        }
    }

    private static final class Decrypt extends InboundHandler<ByteBuffer, ByteBuffer> {

        private final Link link;

        Decrypt(Link link) {
            this.link = link;
        }

        @Override
        public void handlerAdded() {
            initSrcBuffer(TlsStream.WIRE_BUFFER_BYTES);
        }

        @Override
        public HandlerStatus onRead() throws IOException {
            try {
                return statusOf(link.stream.decrypt(src.flip(), dst));
            } finally {
                src.compact();
            }
        }

        @Override
        public void interceptError(Throwable error) {
            link.broken();
        }
    }

    private static final class Encrypt extends OutboundHandler<ByteBuffer, ByteBuffer> {

        private final Link link;

        Encrypt(Link link) {
            this.link = link;
        }

        @Override
        public void handlerAdded() {
            initDstBuffer(TlsStream.WIRE_BUFFER_BYTES);
        }

        @Override
        public HandlerStatus onWrite() throws IOException {
            try {
                return statusOf(link.stream.encrypt(src, dst.compact()));
            } finally {
                dst.flip();
            }
        }

        @Override
        public void interceptError(Throwable error) {
            link.broken();
        }
    }

    private static HandlerStatus statusOf(TlsStream.Flow flow) {
        return switch (flow) {
            case DONE -> HandlerStatus.CLEAN;
            case FULL -> HandlerStatus.DIRTY;
            case WAITING -> HandlerStatus.BLOCKED;
        };
    }
}
