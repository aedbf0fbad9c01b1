package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** An application with lifecycle beans that run once in the cluster and log what they do. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class LifecycleNode {

    static final int BEANS = 12;
    static final String BEAN = "session";

    private static final int TICK_MILLIS = 10;

    /** Arguments: the path of the log without its suffix, and properties of the application. */
    public static void main(String[] arguments) throws IOException {
        WitnessFile file = new WitnessFile(
                Path.of(arguments[0] + "-" + ProcessHandle.current().pid() + WitnessLog.SUFFIX));
        DistributedSupervisor supervisor = new SpringApplicationBuilder(LifecycleNode.class)
                .initializers((GenericApplicationContext context) -> {
                    for (int i = 0; i < BEANS; i++) {
                        String name = BEAN + i;
                        context.registerBean(name, Session.class, () -> new Session(name, file));
                    }
                })
                .run(arguments)
                .getBean(DistributedSupervisor.class);
        Answers.serve(question -> "here=" + supervisor.localChildren().size());
    }

    /** Works in its own thread, like a bean that reads from a queue. */
    @OncePerCluster
    static class Session implements SmartLifecycle {

        private final String name;
        private final WitnessFile file;
        private long started;
        private volatile @Nullable Thread thread;

        Session(String name, WitnessFile file) {
            this.name = name;
            this.file = file;
        }

        @Override
        public void start() {
            started = System.nanoTime();
            write(Event.START);
            Thread worker = new Thread(this::work, name);
            thread = worker;
            worker.start();
        }

        private void work() {
            while (isRunning()) {
                write(Event.TICK);
                try {
                    Thread.sleep(TICK_MILLIS);
                } catch (InterruptedException e) {
                    return;
                }
            }
        }

        @Override
        public void stop() {
            Thread worker = Objects.requireNonNull(thread);
            thread = null;
            worker.interrupt();
            try {
                worker.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            write(Event.STOP);
        }

        @Override
        public boolean isRunning() {
            return thread != null;
        }

        private void write(Event event) {
            file.write(System.nanoTime(), name, started, event, 0, "");
        }
    }
}
