package io.github.distributedsupervisor.multijvm.mailing;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Each mailing appends the numbers of its mails to a file with its name. After the first, it waits for the file {@link #GO}. */
@Component
public class Mailings {

    public static final int MAILS = 100;
    public static final String GO = "go";

    /** Takes 5 s. */
    public static final String QUICK = "quick";

    /** Takes 20 s. */
    public static final String SLOW = "slow";

    /** The same with plain Spring, on each node. The node's name follows. */
    public static final String PLAIN = "plain-";

    private final Path folder;
    private final String node;

    Mailings(@Value("${mails}") String folder, @Value("${distributed-supervisor.node-name}") String node) {
        this.folder = Path.of(folder);
        this.node = node;
    }

    @Scheduled(fixedDelayString = "1h")
    @OncePerCluster(QUICK)
    void quick() throws IOException, InterruptedException {
        send(QUICK, Duration.ofMillis(50));
    }

    @Scheduled(fixedDelayString = "1h")
    @OncePerCluster(SLOW)
    void slow() throws IOException, InterruptedException {
        send(SLOW, Duration.ofMillis(200));
    }

    @Scheduled(fixedDelayString = "1h")
    void plain() throws IOException, InterruptedException {
        send(PLAIN + node, Duration.ofMillis(200));
    }

    private void send(String mailing, Duration perMail) throws IOException, InterruptedException {
        for (int mail = 0; mail < MAILS; mail++) {
            Files.writeString(
                    folder.resolve(mailing), mail + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            do {
                Thread.sleep(perMail.toMillis());
            } while (!Files.exists(folder.resolve(GO)));
        }
    }
}
