package io.github.distributedsupervisor.boot.streams;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** A node that needs nothing but the core, so that it also runs with an earlier release. */
public final class EarlierHost {

    private EarlierHost() {}

    interface Feed {
        Flow.Publisher<String> lines();

        @Cancellable
        CompletableFuture<Integer> subscriptions();
    }

    @SupervisedChild("feed")
    public static class FeedChild implements Feed, Child {

        private int subscriptions;

        @Override
        public Flow.Publisher<String> lines() {
            subscriptions++;
            return subscriber -> subscriber.onComplete();
        }

        @Override
        public CompletableFuture<Integer> subscriptions() {
            return CompletableFuture.completedFuture(subscriptions);
        }
    }

    static HazelcastInstance member(int firstPort, int port) {
        Config config = RecommendedHazelcastSettings.applyTo(new Config())
                .setClusterName("feeds-" + firstPort)
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(port).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + firstPort);
        return Hazelcast.newHazelcastInstance(config);
    }

    static DistributedSupervisor supervisor(HazelcastInstance member, String name) {
        return DistributedSupervisor.builder(member)
                .nodeName(name)
                .childType(FeedChild.class)
                .callTimeout(Duration.ofMinutes(1))
                .build();
    }

    public static void main(String[] arguments) throws IOException {
        DistributedSupervisor supervisor = supervisor(member(Integer.parseInt(arguments[0]), 0), "earlier");
        supervisor.startChild(
                ChildSpec.of(FeedChild.class).name("feed"),
                supervisor.operations().local().node());
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
