package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.MemberTls;
import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Compares calls to children on another node with and without TLS, in alternating rounds. Each of two JVMs is a member
 * of both clusters, and 500 calls are in flight. Prints the medians for eight bytes and for 10 KB.
 */
public final class TlsBenchmark {

    private static final int ROUNDS = 31;
    private static final int WARM_UP_ROUNDS = 12;

    private TlsBenchmark() {}

    /** Takes the key store of docs/security.md from the system properties {@code keystore} and {@code storepass}. */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        DistributedSupervisor plain = supervisor(Hazelcast.newHazelcastInstance(Loopback.config(6171)));
        DistributedSupervisor tls = supervisor(MemberTls.of(context()).newMember(Loopback.config(6181)));
        if (HostProcess.is(arguments)) {
            HostProcess.serve();
        }
        HostProcess.start(TlsBenchmark.class);
        List<String> plainNames = RemoteCallBenchmark.remoteChildren(plain);
        List<String> tlsNames = RemoteCallBenchmark.remoteChildren(tls);
        compare("8", calls(tls, tlsNames, 1L), calls(plain, plainNames, 1L));
        byte[] large = new byte[10_000];
        compare("10000", calls(tls, tlsNames, large), calls(plain, plainNames, large));
        HostProcess.end();
    }

    private static void compare(
            String bytes, LongFunction<CompletionStage<?>> tls, LongFunction<CompletionStage<?>> plain)
            throws InterruptedException {
        List<Double> with = new ArrayList<>();
        List<Double> without = new ArrayList<>();
        for (int i = -WARM_UP_ROUNDS; i < ROUNDS; i++) {
            if (i == 0) {
                with.clear();
                without.clear();
            }
            with.add(Rounds.perSecond(tls));
            without.add(Rounds.perSecond(plain));
        }
        System.out.printf(
                Locale.ROOT,
                "BENCHMARK tls bytes=%s calls_per_s=%.0f plain_calls_per_s=%.0f ratio=%.2f%n",
                bytes,
                Rounds.median(with),
                Rounds.median(without),
                Figures.ratio(with, without));
    }

    private static LongFunction<CompletionStage<?>> calls(
            DistributedSupervisor supervisor, List<String> names, Object message) {
        return i -> supervisor.callAsync(names.get((int) (i % names.size())), message);
    }

    private static DistributedSupervisor supervisor(HazelcastInstance hazelcast) {
        return DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .build();
    }

    private static SSLContext context() throws GeneralSecurityException, IOException {
        char[] password = property("storepass").toCharArray();
        KeyStore keys = KeyStore.getInstance(new File(property("keystore")), password);
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, password);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }

    private static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), "set the system property " + name);
    }
}
