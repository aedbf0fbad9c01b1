package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.multijvm.ledgers.LedgerApplication;
import io.github.distributedsupervisor.multijvm.ledgers.LedgerLoad;
import io.github.distributedsupervisor.multijvm.ledgers.LedgerWork;
import io.github.distributedsupervisor.multijvm.ledgers.Note;
import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;

/** Runs a replica of the {@link LedgerApplication}. */
final class LedgerNode {

    private final DistributedSupervisor supervisor;
    private final PlatformTransactionManager transactions;
    private final LedgerWork work;
    private final LedgerLoad load;

    /** Notes that are sent on command join it. */
    private @Nullable TransactionStatus open;

    private LedgerNode(ApplicationContext context, String name) {
        supervisor = context.getBean(DistributedSupervisor.class);
        transactions = context.getBean(PlatformTransactionManager.class);
        work = context.getBean(LedgerWork.class);
        load = new LedgerLoad(work, name);
    }

    public static void main(String[] arguments) {
        try {
            LedgerNode node = new LedgerNode(
                    SpringApplication.run(LedgerApplication.class, Arrays.copyOfRange(arguments, 1, arguments.length)),
                    Path.of(arguments[0]).getFileName().toString());
            Answers.serve(line -> node.answer(line.split(" ", -1)));
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(LedgerNode.class).error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    private String answer(String[] words) {
        try {
            return "result=" + run(words);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private long run(String[] words) throws InterruptedException {
        return switch (words[0]) {
            case "released" -> LedgerApplication.RELEASED ? 1 : 0;
            case "active" -> activeNodes();
            case "send" ->
                work.send(Note.of(Kind.valueOf(words[1]), "test", Long.parseLong(words[2]), words[3], words[4]));
            case "entries" -> work.entriesOf(words[1], words[2]);
            case "assign" -> supervisor.operations().assignTenant(words[1], words[2]) ? 1 : 0;
            case "unload" -> load.end();
            default -> {
                execute(words);
                yield 0;
            }
        };
    }

    private void execute(String[] words) {
        switch (words[0]) {
            case "load" -> load.run(Long.parseLong(words[1]));
            case "retry-all" -> work.retry(Integer.MAX_VALUE, Integer.MAX_VALUE);
            case "begin" -> open = transactions.getTransaction(null);
            case "commit" -> transactions.commit(Objects.requireNonNull(open));
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        }
    }

    /** Zero unless this node is one of them. */
    private long activeNodes() {
        NodeRole role = supervisor.operations().role().orElseThrow();
        return role.kind() == NodeRole.Kind.ACTIVE ? role.activeNodes().size() : 0;
    }
}
