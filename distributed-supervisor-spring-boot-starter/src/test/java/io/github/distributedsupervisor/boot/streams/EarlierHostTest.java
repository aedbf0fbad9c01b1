package io.github.distributedsupervisor.boot.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.nio.file.Files;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import java.io.File;
import reactor.core.publisher.Flux;
import reactor.adapter.JdkFlowAdapter;
import static org.awaitility.Awaitility.await;
import java.nio.file.Path;
import java.net.InetAddress;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Tag;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static io.github.distributedsupervisor.boot.streams.Theatre.soon;
import reactor.core.Disposable;
import java.util.concurrent.SubmissionPublisher;


/** A child on a node of the last release without streams. */
@Tag("slow") class EarlierHostTest {

private static final Path RELEASE = Path.of("../.releases/2260b4f0");

@Test void subscriberLearnsTheCauseAndCallsGoOn() throws Exception {
 assumeTrue(Files.isDirectory(RELEASE), "run .ci/release first");
 int port;
 try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
 HazelcastInstance member = EarlierHost.member(port, port);
 Process earlier = Jvm.of(RELEASE + "/*" + File.pathSeparator + "target/test-classes", EarlierHost.class, "" + port).redirectOutput(new File("target/earlier-host.log")).start();
 try (DistributedSupervisor supervisor = EarlierHost.supervisor(member, "later")) {
  await().until(() -> supervisor.whereis("feed").isPresent());
  EarlierHost.Feed feed = supervisor.child("feed", EarlierHost.Feed.class);
  Flux<String> lines = JdkFlowAdapter.flowPublisherToFlux(feed.lines());

  assertThat(Viewer.of(lines).awaitEnd(Reason.UNSUPPORTED)).hasMessageContainingAll("'feed'", "'earlier'", "without streams", "Upgrade");
  assertThat(feed.subscriptions().join()).isZero();
  assertThat(supervisor.operations().streams()).hasSize(1);

  supervisor.operations().move("feed", supervisor.operations().local().node());
  assertThat(lines.retry(1).count().block()).isZero();
  assertThat(feed.subscriptions().join()).isEqualTo(1);
 } finally { earlier.destroyForcibly(); member.getLifecycleService().terminate(); }
}
}
