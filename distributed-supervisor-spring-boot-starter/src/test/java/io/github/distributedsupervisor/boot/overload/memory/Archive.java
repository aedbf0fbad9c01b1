package io.github.distributedsupervisor.boot.overload.memory;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** A node with large entities. It carries out the commands on its standard input, and prints when each is done. */
@EnableAutoConfiguration
class Archive {

    static final String DONE = "is done: ";

    interface Document {
        void fill(int bytes);

        int size();

        /** Waits for the document with this id. */
        int sizeOf(String id);

        void stamp();

        void stampAt(long epochMillis);

        int stamps();
    }

    @SuppressWarnings("ArrayRecordComponent") // nothing compares it
    record Pages(byte[] content, int stamps) {}

    @SupervisedEntity("document")
    static class DocumentChild extends EntityChild<Pages> implements Document {
        DocumentChild() {
            super(new Pages(new byte[0], 0));
        }

        @Override
        public void fill(int bytes) {
            byte[] content = new byte[bytes];
            new Random(bytes).nextBytes(content);
            setState(new Pages(content, 0));
        }

        @Override
        public int size() {
            return state().content().length;
        }

        @Override
        public int sizeOf(String id) {
            return context().supervisor().entity("document", id, Document.class).size();
        }

        @Override
        public void stamp() {
            setState(new Pages(state().content(), state().stamps() + 1));
        }

        @Override
        public void stampAt(long epochMillis) {
            context().remind("stamp", Duration.ofMillis(Math.max(1, epochMillis - System.currentTimeMillis())));
        }

        @Override
        public void onSchedule(Due due) {
            stamp();
            System.out.println("reminded " + context().id());
        }

        @Override
        public int stamps() {
            return state().stamps();
        }
    }

    public static void main(String[] arguments) throws IOException {
        try {
            DistributedSupervisor supervisor = new SpringApplicationBuilder(Archive.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments)
                    .getBean(DistributedSupervisor.class);
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                String[] words = line.split(" ", -1);
                long began = System.nanoTime();
                run(supervisor, words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]));
                System.out.println(DONE + line + " after " + (System.nanoTime() - began) / 1_000_000 + " ms");
            }
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void run(DistributedSupervisor supervisor, String command, int count, int value) {
        IntFunction<Document> document = i -> supervisor.entity("document", Integer.toString(i), Document.class);
        switch (command) {
            case "join" -> await().until(() -> supervisor.nodes().size() == count);
            case "fill" ->
                IntStream.range(0, count).forEach(i -> document.apply(i).fill(value));
            case "read" ->
                assertThat(atOnce(count, i -> document.apply(i).size())).containsOnly(value);
            case "read-through-others" ->
                assertThat(atOnce(count / 2, i -> document.apply(i).sizeOf(Integer.toString(count / 2 + i))))
                        .containsOnly(value);
            case "send" -> {
                IntStream.range(0, count)
                        .forEach(i -> supervisor
                                .messages()
                                .to("document", Integer.toString(i), Document.class)
                                .stamp());
                await().atMost(Duration.ofMinutes(5))
                        .until(() ->
                                supervisor.operations().messages().backlog().equals(MessageBacklog.NONE));
            }
            case "remind" -> {
                long due = System.currentTimeMillis() + value;
                IntStream.range(0, count).forEach(i -> document.apply(i).stampAt(due));
            }
            case "count-stamps" ->
                assertThat(atOnce(count, i -> document.apply(i).stamps())).containsOnly(value);
            default -> throw new IllegalArgumentException(command);
        }
    }

    private static List<Integer> atOnce(int count, IntFunction<Integer> call) {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            List<CompletableFuture<Integer>> answers = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> call.apply(i), threads))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } finally {
            threads.shutdown();
        }
    }
}
