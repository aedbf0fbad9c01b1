package io.github.distributedsupervisor.boot.support;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.IOException;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with carts that also runs on release 0.3.0. */
@EnableAutoConfiguration
public class EarlierNode {

    /** Tells what its node knows about a child. */
    @SupervisedChild("witness")
    static class Witness implements Child {
        private ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public List<String> onCall(Object child) {
            return context.supervisor().operations().history((String) child).stream()
                    .map(event -> event.kind().name())
                    .toList();
        }
    }

    static ConfigurableApplicationContext start(String node, String url, String cluster) {
        return SpringApplication.run(
                EarlierNode.class,
                "--spring.main.web-application-type=none",
                "--spring.datasource.url=" + url,
                "--spring.datasource.username=postgres",
                "--distributed-supervisor.defaults=v0.3",
                "--distributed-supervisor.node-name=" + node,
                "--distributed-supervisor.call-timeout=60s",
                "--distributed-supervisor.store.type=jdbc",
                "--distributed-supervisor.store.initialize-schema=always",
                "--distributed-supervisor.cluster.name=" + cluster,
                "--distributed-supervisor.cluster.port=29900",
                "--distributed-supervisor.cluster.type=database",
                "--distributed-supervisor.cluster.records=database");
    }

    public static void main(String[] arguments) throws IOException {
        System.out.println(Child.class.getProtectionDomain().getCodeSource().getLocation());
        start("earlier", arguments[0], arguments[1]);
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
