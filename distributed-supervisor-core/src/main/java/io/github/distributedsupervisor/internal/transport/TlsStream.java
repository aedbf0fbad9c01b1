package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Both directions of one TLS connection, between buffers. No plain byte passes in either direction before the peer is
 * authenticated. One thread may decrypt while another encrypts. Neither waits for the slow steps of the handshake: these
 * run on an executor, outside the lock, and meanwhile nobody touches the engine.
 */
final class TlsStream {

    /** Enough for the largest record that the JDK accepts. */
    static final int WIRE_BUFFER_BYTES = 68 * 1024;

    private static final byte ALERT_RECORD = 21;
    private static final byte HANDSHAKE_RECORD = 22;
    private static final int MOST_UNSENT_BYTES = 128 * 1024;

    enum Flow {
        /** The input is used up, or ends within a record. */
        DONE,
        /** The output is full. */
        FULL,
        /** Nothing can be done before {@link Listener#canContinue}. */
        WAITING
    }

    /** Is called with the lock of the stream, so it must not wait. */
    interface Listener {
        /** Both directions should be called again. */
        void canContinue();

        /** The first plain bytes have arrived, so each side has accepted the other. */
        void established();

        /** The handshake has failed. The stream still sends its alert, and discards what it gets. */
        void failed(TlsFailure failure);

        /**
         * Whether a peer without TLS is told {@link Greeting#TLS}. Without an answer, Hazelcast takes the address for
         * unused, and may start a cluster of its own.
         */
        default boolean answersPlain() {
            return true;
        }
    }

    private final boolean client;
    private final Supplier<SSLContext> contexts;
    private final Executor slowSteps;
    private final Listener listener;

    private volatile @Nullable SSLEngine engine;
    /** Decrypted, but not handed on: the reader may have room for only a few bytes. */
    private ByteBuffer clear = ByteBuffer.allocate(0);
    /** Records of TLS itself. They wait here, so that reading never waits for a full socket. */
    private ByteBuffer unsent = ByteBuffer.allocate(0);

    private boolean heard;
    private boolean working;
    private boolean authenticated;
    private boolean established;
    private boolean failed;

    TlsStream(boolean client, Supplier<SSLContext> contexts, Executor slowSteps, Listener listener) {
        this.client = client;
        this.contexts = contexts;
        this.slowSteps = slowSteps;
        this.listener = listener;
    }

    /** Takes records from the wire, and puts their content into {@code plain}. */
    synchronized Flow decrypt(ByteBuffer wire, ByteBuffer plain) throws IOException {
        while (!failed) {
            if (!move(clear, plain)) {
                return Flow.FULL;
            }
            if (working) {
                return Flow.WAITING;
            }
            if (!wire.hasRemaining()) {
                return Flow.DONE;
            }
            try {
                if (!heard) {
                    hear(wire.get(wire.position()));
                } else if (!unwrap(wire)) {
                    return Flow.DONE;
                }
            } catch (IOException | RuntimeException e) {
                if (established) {
                    throw e;
                }
                fail(e instanceof EOFException ? TlsFailure.of(Kind.CLOSED) : TlsFailure.of(e));
            }
        }
        wire.position(wire.limit());
        return endIfEstablished(Flow.DONE);
    }

    /** Takes bytes from {@code plain}, and puts records on the wire. The first call begins the handshake of a client. */
    synchronized Flow encrypt(ByteBuffer plain, ByteBuffer wire) throws IOException {
        if (client && engine == null && !working && !failed) {
            offload(this::begin);
        }
        if (!move(unsent, wire)) {
            return Flow.FULL;
        }
        if (failed) {
            return endIfEstablished(Flow.WAITING);
        }
        if (working || !authenticated) {
            return Flow.WAITING;
        }
        while (plain.hasRemaining()) {
            SSLEngineResult result = engine().wrap(plain, wire);
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                return Flow.FULL;
            }
            if (result.bytesProduced() == 0) {
                throw new EOFException("TLS is closed");
            }
        }
        return Flow.DONE;
    }

    private Flow endIfEstablished(Flow otherwise) throws SSLException {
        if (established) {
            throw new SSLException("TLS has failed after the handshake");
        }
        return otherwise;
    }

    /** The first byte decides, because a plain member sends less than the header of a record and then waits. */
    private void hear(byte first) {
        heard = true;
        if (first != HANDSHAKE_RECORD && first != ALERT_RECORD) {
            if (!client && listener.answersPlain()) {
                unsent = ByteBuffer.wrap(Greeting.TLS.getBytes(StandardCharsets.US_ASCII));
            }
            fail(TlsFailure.of(Kind.PLAIN));
        } else if (engine == null) {
            offload(this::begin);
        }
    }

    private void begin() throws SSLException {
        SSLEngine created = contexts.get().createSSLEngine();
        created.setUseClientMode(client);
        created.setNeedClientAuth(true);
        created.setEnabledProtocols(new String[] {"TLSv1.3"});
        if (suitesOfTls13(created.getEnabledCipherSuites()).length == 0) {
            // the JVM or the context limits other connections to TLS 1.2
            created.setEnabledCipherSuites(suitesOfTls13(created.getSupportedCipherSuites()));
        }
        created.beginHandshake();
        engine = created;
    }

    /** Unlike earlier suites, they name no key exchange. */
    private static String[] suitesOfTls13(String[] suites) {
        return Stream.of(suites)
                .filter(suite -> !suite.contains("_WITH_") && !suite.endsWith("_SCSV"))
                .toArray(String[]::new);
    }

    /** Returns false if the next record is not complete. */
    private boolean unwrap(ByteBuffer wire) throws IOException {
        if (clear.capacity() == 0) {
            clear = ByteBuffer.allocate(engine().getSession().getPacketBufferSize());
        }
        SSLEngineResult result;
        try {
            result = engine().unwrap(wire, clear.clear());
        } finally {
            clear.flip();
        }
        if (result.getStatus() == Status.CLOSED) {
            throw new EOFException("TLS is closed");
        }
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new SSLException("a record is too large");
        }
        boolean handshaking = result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
        boolean advanced = (handshaking || !authenticated) && advance();
        if (clear.hasRemaining() && !established && !failed) {
            if (!authenticated) {
                throw new SSLException("data has arrived before the end of the handshake");
            }
            established = true;
            listener.established();
        }
        return advanced || result.bytesConsumed() > 0;
    }

    /** Does what the engine asks for until it needs the peer. Returns whether there was anything to do. */
    private boolean advance() throws SSLException {
        boolean advanced = false;
        while (engine().getHandshakeStatus() == HandshakeStatus.NEED_WRAP && wrapOwnRecord()) {
            advanced = true;
        }
        HandshakeStatus status = engine().getHandshakeStatus();
        if (status == HandshakeStatus.NEED_TASK) {
            offload(this::runTasks);
            return true;
        }
        if (status == HandshakeStatus.NOT_HANDSHAKING && !authenticated) {
            authenticate();
            advanced = true;
        }
        if (advanced) {
            listener.canContinue();
        }
        return advanced;
    }

    private boolean wrapOwnRecord() throws SSLException {
        ByteBuffer record = ByteBuffer.allocate(engine().getSession().getPacketBufferSize());
        engine().wrap(ByteBuffer.allocate(0), record);
        int bytes = unsent.remaining() + record.flip().remaining();
        if (bytes > MOST_UNSENT_BYTES) {
            throw new SSLException("the peer asks for answers that it does not read");
        }
        unsent = ByteBuffer.allocate(bytes).put(unsent).put(record).flip();
        return record.limit() > 0;
    }

    /** The JDK ignores the dates of a certificate that is itself in the trust store, and those of a resumed session. */
    private void authenticate() throws SSLException {
        authenticated = isCurrent(engine().getSession().getLocalCertificates(), Kind.OWN_EXPIRED)
                && isCurrent(engine().getSession().getPeerCertificates(), Kind.EXPIRED);
    }

    private boolean isCurrent(Certificate @Nullable [] chain, Kind otherwise) {
        try {
            // without a certificate of its own, this side is about to be refused
            if (chain != null) {
                ((X509Certificate) chain[0]).checkValidity();
            }
            return true;
        } catch (CertificateException e) {
            fail(new TlsFailure(otherwise, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private void runTasks() {
        for (Runnable task = engine().getDelegatedTask(); task != null; task = engine().getDelegatedTask()) {
            task.run();
        }
    }

    private interface Step {
        void run() throws SSLException;
    }

    private void offload(Step step) {
        working = true;
        try {
            slowSteps.execute(() -> {
                try {
                    step.run();
                    resume(null);
                } catch (SSLException | RuntimeException e) {
                    resume(e);
                }
            });
        } catch (RejectedExecutionException e) {
            working = false;
            fail(TlsFailure.of(Kind.CROWDED));
        }
    }

    private synchronized void resume(@Nullable Exception thrown) {
        working = false;
        try {
            if (thrown == null) {
                advance();
            } else {
                fail(TlsFailure.of(thrown));
            }
        } catch (SSLException | RuntimeException e) {
            fail(TlsFailure.of(e));
        }
        listener.canContinue();
    }

    private void fail(TlsFailure failure) {
        if (failed) {
            return;
        }
        failed = true;
        listener.failed(failure);
        try {
            while (engine != null && engine().getHandshakeStatus() == HandshakeStatus.NEED_WRAP && wrapOwnRecord()) {
                // collects the alert, which tells the peer why
            }
        } catch (SSLException e) {
            // the peer sees only that the connection ends
        }
        listener.canContinue();
    }

    private SSLEngine engine() {
        return Objects.requireNonNull(engine);
    }

    /** Returns whether all bytes had room. */
    private static boolean move(ByteBuffer from, ByteBuffer to) {
        int bytes = Math.min(from.remaining(), to.remaining());
        to.put(to.position(), from, from.position(), bytes).position(to.position() + bytes);
        return !from.position(from.position() + bytes).hasRemaining();
    }
}
