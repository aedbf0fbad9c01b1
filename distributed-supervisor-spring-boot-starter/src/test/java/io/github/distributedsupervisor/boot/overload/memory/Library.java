package io.github.distributedsupervisor.boot.overload.memory;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A web application without settings, whose entities hold text. Unlike random bytes, PostgreSQL compresses that. */
@EnableAutoConfiguration
@RestController
class Library {

    static final int LINE_BYTES = 100;

    interface Book {
        int print(int lines);

        int lines();

        int lend();

        int lendInTransaction();

        void giveBack();

        int loans();
    }

    record Text(List<String> lines, int loans) {}

    @SupervisedEntity(value = "book", passivateAfter = "3s")
    static class BookChild extends EntityChild<Text> implements Book {
        BookChild() {
            super(new Text(List.of(), 0));
        }

        @Override
        public int print(int lines) {
            Random random = new Random(lines);
            List<String> words = Stream.generate(() -> Long.toString(random.nextLong(1L << 40, 1L << 41), 36))
                    .limit(2_000)
                    .toList();
            setState(new Text(
                    Stream.generate(() -> random.ints(LINE_BYTES / 9, 0, words.size())
                                    .mapToObj(words::get)
                                    .collect(Collectors.joining(" ")))
                            .limit(lines)
                            .toList(),
                    0));
            return lines();
        }

        @Override
        public int lines() {
            return state().lines().size();
        }

        @Override
        public int lend() {
            setState(new Text(state().lines(), loans() + 1));
            return loans();
        }

        @Override
        @Transactional
        public int lendInTransaction() {
            return lend();
        }

        @Override
        public void giveBack() {
            setState(new Text(state().lines(), loans() - 1));
        }

        @Override
        public int loans() {
            return state().loans();
        }
    }

    private final DistributedSupervisor supervisor;
    private final Map<String, AtomicInteger> copies = new ConcurrentHashMap<>();

    Library(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Library.class, arguments);
    }

    @GetMapping("/nodes")
    int nodes() {
        return supervisor.nodes().size();
    }

    /** Returns how often a large state was copied into this node's part of the map, for books with this prefix since the first such request. */
    @GetMapping("/copies/{prefix}")
    int copies(@PathVariable String prefix) {
        return copies.computeIfAbsent(prefix, Library::countCopies).get();
    }

    private static AtomicInteger countCopies(String prefix) {
        AtomicInteger count = new AtomicInteger();
        HazelcastInstance member =
                Hazelcast.getAllHazelcastInstances().iterator().next();
        EntryAdapter<String, Object> counter = new EntryAdapter<>() {
            @Override
            public void onEntryEvent(EntryEvent<String, Object> event) {
                if (event.getKey().startsWith("book:" + prefix) && isLarge(member, event.getValue())) {
                    count.incrementAndGet();
                }
            }
        };
        String records = member.getDistributedObjects().stream()
                .map(DistributedObject::getName)
                .filter(name -> name.endsWith(".children"))
                .findAny()
                .orElseThrow();
        member.getMap(records).addLocalEntryListener(counter);
        return count;
    }

    private static boolean isLarge(HazelcastInstance member, Object value) {
        return value != null
                && ((SerializationServiceSupport) member)
                                .getSerializationService()
                                .toData(value)
                                .totalSize()
                        > 10_000;
    }

    @GetMapping("/{id}/print/{lines}")
    int print(@PathVariable String id, @PathVariable int lines) {
        return supervisor.entity(Book.class, id).print(lines);
    }

    @GetMapping("/{id}/{action}")
    int act(@PathVariable String id, @PathVariable String action) {
        Book book = supervisor.entity(Book.class, id);
        return switch (action) {
            case "lines" -> book.lines();
            case "loans" -> book.loans();
            case "lend" -> book.lend();
            case "lend-in-transaction" -> book.lendInTransaction();
            case "give-back" -> {
                supervisor.messages().to("book", id, Book.class).giveBack();
                yield 0;
            }
            default -> throw new IllegalArgumentException(action);
        };
    }
}
