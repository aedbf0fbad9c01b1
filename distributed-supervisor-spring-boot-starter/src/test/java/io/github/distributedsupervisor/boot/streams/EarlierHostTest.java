package io.github.distributedsupervisor.boot.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/** A child on a node of the last release without streams. */
@Tag("slow")
class EarlierHostTest {

    private static final Path RELEASE = Path.of("../.releases/2260b4f0");

    @Test
    void subscriberLearnsTheCauseAndCallsGoOn() throws Exception {
        assumeTrue(Files.isDirectory(RELEASE), "run .ci/release first");
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        HazelcastInstance member = EarlierHost.member(port, port);
        Process earlier = Jvm.of(classPathOfRelease(), EarlierHost.class, "" + port)
                .redirectOutput(new File("target/earlier-host.log"))
                .start();
        try (DistributedSupervisor supervisor = EarlierHost.supervisor(member, "later")) {
            await().until(() -> supervisor.whereis("feed").isPresent());
            EarlierHost.Feed feed = supervisor.child("feed", EarlierHost.Feed.class);
            Flux<String> lines = JdkFlowAdapter.flowPublisherToFlux(feed.lines());

            assertThat(Viewer.of(lines).awaitEnd(Reason.UNSUPPORTED))
                    .hasMessageContainingAll("'feed'", "'earlier'", "without streams", "Upgrade");
            assertThat(feed.subscriptions().join()).isZero();
            assertThat(supervisor.operations().streams()).hasSize(1);

            supervisor.operations().move("feed", supervisor.operations().local().node());
            assertThat(lines.retry(1).count().block()).isZero();
            assertThat(feed.subscriptions().join()).isEqualTo(1);
        } finally {
            earlier.destroyForcibly();
            member.getLifecycleService().terminate();
        }
    }

    /** With the Hazelcast of this build, because members of different minor versions cannot join. */
    private static String classPathOfRelease() throws IOException, URISyntaxException {
        URL location =
                HazelcastInstance.class.getProtectionDomain().getCodeSource().getLocation();
        Path hazelcast = Path.of(location.toURI());
        try (Stream<Path> jars = Files.list(RELEASE)) {
            return jars.map(jar -> jar.getFileName().toString().startsWith("hazelcast-") ? hazelcast : jar)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator + "target/test-classes"));
        }
    }
}
