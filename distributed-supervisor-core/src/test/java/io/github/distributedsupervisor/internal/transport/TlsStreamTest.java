package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import io.github.distributedsupervisor.internal.transport.TlsStream.Flow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two streams in memory. Chance decides where the bytes are cut, and which side or slow step comes next. */
class TlsStreamTest {

    private static final int MESSAGE_LIMIT = 1024 * 1024;
    private static final TestCertificate AUTHORITY = TestCertificate.authority("ours");
    private static final SSLContext MEMBER = AUTHORITY.issue("member").trusting(AUTHORITY);

    private Random random = new Random(1);

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bytesArriveWholeWhereverTheStreamIsCut(int seed) throws Exception {
        random = new Random(seed);
        End client = new End(true, MEMBER);
        End server = new End(false, MEMBER);

        for (int round = 0; round < 3; round++) {
            client.send(seed == round ? MESSAGE_LIMIT : size(18));
            server.send(seed == round + 1 ? MESSAGE_LIMIT : size(18));
            exchange(client, server);
            // a stream changes its keys by itself only after 128 GB
            (random.nextBoolean() ? client : server).changeKeys();
        }

        assertThat(server.received.toByteArray()).isEqualTo(client.sent.toByteArray());
        assertThat(client.received.toByteArray()).isEqualTo(server.sent.toByteArray());
        assertThat(List.of(client.established, server.established)).containsOnly(true);
    }

    /** Its clients have the same defaults as with {@code -Djdk.tls.client.protocols=TLSv1.2}. */
    @Test
    void contextWithOnlySuitesOfTls12ServesToo() throws Exception {
        TestCertificate own = AUTHORITY.issue("member");
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), new char[0], new Certificate[] {own.certificate()});
        store.setCertificateEntry("authority", AUTHORITY.certificate());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext limited = SSLContext.getInstance("TLSv1.2");
        limited.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        End client = new End(true, limited);
        End server = new End(false, limited);

        client.send(10);
        server.send(10);
        exchange(client, server);

        assertThat(List.of(client.established, server.established)).containsOnly(true);
    }

    @Test
    void certificateOfAnotherAuthorityIsRefused() throws IOException {
        SSLContext stranger = TestCertificate.authority("ours").issue("forged").trusting(AUTHORITY);

        assertRefused(stranger, Kind.REFUSED, MEMBER, Kind.UNTRUSTED);
        assertRefused(MEMBER, Kind.UNTRUSTED, stranger, Kind.REFUSED);
    }

    @Test
    void clientWithoutCertificateIsRefused() throws IOException {
        assertRefused(TestCertificate.withoutKey(AUTHORITY), Kind.REFUSED, MEMBER, Kind.NO_CERTIFICATE);
    }

    @Test
    void expiredCertificateIsRefused() throws IOException {
        SSLContext expired = AUTHORITY.issueExpired("old").trusting(AUTHORITY);

        assertRefused(expired, Kind.OWN_EXPIRED, MEMBER, Kind.EXPIRED);
        assertRefused(MEMBER, Kind.EXPIRED, expired, Kind.REFUSED);
    }

    @Test
    void expiredCertificateIsRefusedAlthoughItIsInTheTrustStore() throws IOException {
        TestCertificate old = TestCertificate.expiredAuthority("old");
        TestCertificate current = TestCertificate.authority("current");

        assertRefused(old.trusting(old, current), Kind.OWN_EXPIRED, current.trusting(old, current), Kind.EXPIRED);
        assertRefused(current.trusting(old, current), Kind.EXPIRED, old.trusting(old, current), Kind.OWN_EXPIRED);
    }

    @Test
    void olderProtocolIsRefused() throws Exception {
        SSLEngine older = MEMBER.createSSLEngine();
        older.setUseClientMode(true);
        older.setEnabledProtocols(new String[] {"TLSv1.2"});
        End server = new End(false, MEMBER);
        older.wrap(ByteBuffer.allocate(0), server.in);

        server.read();
        while (server.runSlowStep()) {
            server.read();
        }

        assertThat(server.failures).singleElement().asString().contains("TLSv1.2");
    }

    @Test
    void plainPeerIsToldThatThisIsTls() throws IOException {
        End server = new End(false, MEMBER);
        server.in.put("HZC".getBytes(StandardCharsets.US_ASCII));
        server.send(3);

        server.read();
        server.write();

        assertThat(server.failures).extracting(TlsFailure::kind).containsExactly(Kind.PLAIN);
        assertThat(server.received.size()).isZero();
        assertThat(StandardCharsets.US_ASCII.decode(server.out.flip()).toString())
                .isEqualTo("TLS");
    }

    @Test
    void changedByteEndsTheConnection() throws IOException {
        End client = new End(true, MEMBER);
        End server = new End(false, MEMBER);
        client.send(1);
        exchange(client, server);

        client.send(100);
        client.write();
        client.out.put(50, (byte) ~client.out.get(50));
        while (client.out.position() > 0) {
            client.transmitTo(server);
        }

        assertThatThrownBy(server::read).isInstanceOf(SSLException.class);
        assertThat(server.received.size()).isOne();
    }

    @Test
    void streamWaitsForSlowStepsInsteadOfRunningThem() throws IOException {
        End client = new End(true, MEMBER);
        End server = new End(false, MEMBER);

        client.write();
        assertThat(client.out.position()).isZero();
        client.runSlowStep();
        client.write();
        server.in.put(client.out.flip());
        for (int step = 0; step < 2; step++) {
            server.read();
            server.write();
            assertThat(server.out.position()).isZero();
            assertThat(server.runSlowStep()).isTrue();
        }
        server.write();
        assertThat(server.out.position()).isPositive();
    }

    private void assertRefused(SSLContext clientContext, Kind ofClient, SSLContext serverContext, Kind ofServer)
            throws IOException {
        End client = new End(true, clientContext);
        End server = new End(false, serverContext);
        client.send(3);
        server.send(3);

        exchange(client, server);

        assertThat(client.failures).extracting(TlsFailure::kind).containsExactly(ofClient);
        assertThat(server.failures).extracting(TlsFailure::kind).containsExactly(ofServer);
        assertThat(List.of(client.received.size(), server.received.size())).containsOnly(0);
    }

    private void exchange(End one, End other) throws IOException {
        while (one.hasWork() || other.hasWork()) {
            End end = random.nextBoolean() ? one : other;
            switch (random.nextInt(4)) {
                case 0 -> end.write();
                case 1 -> end.read();
                case 2 -> end.runSlowStep();
                default -> end.transmitTo(end == one ? other : one);
            }
        }
    }

    /** Small sizes are as likely as large ones. */
    private int size(int bits) {
        return 1 + random.nextInt(1 << random.nextInt(bits + 1));
    }

    /** Like Hazelcast, it calls a direction only if something has happened, so a missing wake-up loses bytes. */
    private final class End implements TlsStream.Listener {

        final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        final ByteBuffer in = ByteBuffer.allocate(TlsStream.WIRE_BUFFER_BYTES);
        final ByteBuffer out = ByteBuffer.allocate(TlsStream.WIRE_BUFFER_BYTES);
        final List<TlsFailure> failures = new ArrayList<>();
        boolean established;

        private final Queue<Runnable> slowSteps = new ArrayDeque<>();
        private final TlsStream stream;
        private ByteBuffer plain = ByteBuffer.allocate(0);
        private Flow writing = Flow.FULL;
        private Flow reading = Flow.FULL;

        End(boolean client, SSLContext context) {
            stream = new TlsStream(client, () -> context, slowSteps::add, this);
        }

        void send(int size) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            sent.writeBytes(bytes);
            plain = ByteBuffer.wrap(bytes);
            writing = writing == Flow.DONE ? Flow.FULL : writing;
        }

        void changeKeys() throws ReflectiveOperationException, SSLException {
            Field engine = TlsStream.class.getDeclaredField("engine");
            engine.setAccessible(true);
            ((SSLEngine) engine.get(stream)).beginHandshake();
        }

        boolean hasWork() {
            return writing == Flow.FULL || reading == Flow.FULL || out.position() > 0 || !slowSteps.isEmpty();
        }

        void write() throws IOException {
            if (writing == Flow.FULL) {
                writing = Flow.DONE;
                Flow flow = stream.encrypt(plain, out);
                writing = writing == Flow.FULL ? writing : flow;
            }
        }

        void read() throws IOException {
            if (reading == Flow.FULL) {
                reading = Flow.DONE;
                ByteBuffer room = ByteBuffer.allocate(size(17));
                Flow flow = stream.decrypt(in.flip(), room);
                in.compact();
                reading = reading == Flow.FULL ? reading : flow;
                received.write(room.array(), 0, room.position());
            }
        }

        boolean runSlowStep() {
            Runnable step = slowSteps.poll();
            if (step != null) {
                step.run();
            }
            return step != null;
        }

        void transmitTo(End other) {
            int bytes = Math.min(size(17), Math.min(out.position(), other.in.remaining()));
            other.in.put(out.array(), 0, bytes);
            out.flip().position(bytes).compact();
            if (bytes > 0 && other.reading == Flow.DONE) {
                other.reading = Flow.FULL;
            }
        }

        @Override
        public void canContinue() {
            writing = Flow.FULL;
            reading = Flow.FULL;
        }

        @Override
        public void established() {
            established = true;
        }

        @Override
        public void failed(TlsFailure failure) {
            failures.add(failure);
        }
    }
}
