package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * With {@code -Dfaults.tls=true}, each {@link FaultNode} uses TLS, with one key store as in docs/operations/security.md.
 */
final class FaultTls {

    private static final String STORE = "witness.key-store";
    private static final String PASSWORD = "only-for-tests";

    private FaultTls() {}

    /** The arguments for the process of a node. The first call for a directory creates the key store there. */
    static List<String> arguments(Path directory) throws IOException {
        if (!Boolean.getBoolean("faults.tls")) {
            return List.of();
        }
        Path store = directory.resolve("members.p12");
        if (!Files.exists(store)) {
            List<String> command = new ArrayList<>();
            command.add(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
            command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=faults"));
            command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            List<String> output = keytool.inputReader().lines().toList();
            if (keytool.onExit().join().exitValue() != 0) {
                throw new IOException("keytool has failed: " + output);
            }
        }
        return List.of("-D" + STORE + "=" + store);
    }

    /** Starts the member of this process, with TLS if the process has got these arguments. */
    static HazelcastInstance newMember(Config config) throws IOException {
        String store = System.getProperty(STORE);
        if (store == null) {
            return MemberTls.waive(Hazelcast.newHazelcastInstance(config));
        }
        try {
            KeyStore keys = KeyStore.getInstance(new File(store), PASSWORD.toCharArray());
            KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            own.init(keys, PASSWORD.toCharArray());
            TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trusted.init(keys);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
            return MemberTls.of(context).newMember(config);
        } catch (GeneralSecurityException e) {
            throw new IOException("the key store " + store + " cannot be used", e);
        }
    }
}
