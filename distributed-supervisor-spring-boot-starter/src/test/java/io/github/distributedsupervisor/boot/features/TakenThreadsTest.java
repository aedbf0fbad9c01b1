package io.github.distributedsupervisor.boot.features;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@ExtendWith(OutputCaptureExtension.class)
class TakenThreadsTest {

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final AtomicInteger WAITING = new AtomicInteger();
    private static final CountDownLatch SOCKET = new CountDownLatch(1);

    static class Reader implements Child {
        @Override
        public void onCast(Object message) throws InterruptedException {
            WAITING.incrementAndGet();
            SOCKET.await();
        }
    }

    @EnableScheduling
    static class Application {
        @Bean
        @Scope("prototype")
        Reader reader() {
            return new Reader();
        }

        @Scheduled(fixedRate = 50)
        @OncePerCluster("count")
        void count() {
            RUNS.incrementAndGet();
        }
    }

    @Test
    @Tag("slow")
    void jobsGoOnWhileChildrenTakeAllThreads(CapturedOutput output) {
        try (Applications applications = new Applications(1, Application.class, Reader.class)) {
            try {
                IntStream.range(0, 300)
                        .mapToObj(i -> applications.supervisor().startChild(ChildSpec.of(Reader.class)))
                        .toList()
                        .forEach(reader -> reader.cast("read"));
                await().until(() -> WAITING.get() == 256);
                int before = RUNS.get();

                await().until(() -> RUNS.get() > before + 5);
                await().until(() -> output.toString().contains("all 256 distributed-supervisor.child-threads"));
            } finally {
                SOCKET.countDown();
            }
        }
    }
}
