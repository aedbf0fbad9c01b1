package io.github.distributedsupervisor.boot.pages.feeds;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The examples of docs/workers/linked.md, and of {@code ensureAll} in docs/workers/children.md. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Feeds {

    /** What the children have done. */
    static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    /** The addresses that do not answer. */
    static final Set<String> DOWN = ConcurrentHashMap.newKeySet();

    interface Parser {
        int parse(String line);

        int total();
    }

    interface Feed {
        int total();
    }

    @SupervisedChild("feed")
    static class FeedChild implements Feed, Child {
        private final String url;
        private ChildRef parser;

        FeedChild(String url) {
            this.url = url;
        }

        @Override
        public void onStart(ChildContext context) {
            parser = context.startLinked(ChildSpec.of(ParserChild.class), OnCrash.RESTART_ALL);
            context.startLinked(ChildSpec.of(ReaderChild.class).args(url, parser.name()));
        }

        @Override
        public int total() {
            return parser.as(Parser.class).total();
        }
    }

    @SupervisedChild("parser")
    static class ParserChild implements Parser, Child {
        private int total;

        @Override
        public void onStart(ChildContext context) {
            EVENTS.add("+parser");
        }

        @Override
        public int parse(String line) {
            total += Integer.parseInt(line);
            return total;
        }

        @Override
        public int total() {
            return total;
        }

        @Override
        public void onStop(StopReason reason) {
            EVENTS.add("-parser");
        }
    }

    @SupervisedChild("reader")
    static class ReaderChild implements Child {
        private final String url;
        private final String parser;

        ReaderChild(String url, String parser) {
            this.url = url;
            this.parser = parser;
        }

        @Override
        public void onStart(ChildContext context) throws IOException {
            if (DOWN.contains(url)) {
                throw new IOException(url + " does not answer");
            }
            EVENTS.add("+" + url);
            Parser lines = context.supervisor().child(parser, Parser.class);
            context.scheduleAtFixedRate(Duration.ofSeconds(1), Duration.ofSeconds(1), () -> lines.parse("1"));
        }

        @Override
        public void onStop(StopReason reason) {
            EVENTS.add("-" + url);
        }
    }

    record FeedRow(long id, String url) {
        ChildSpec spec() {
            return ChildSpec.of(FeedChild.class).name("feed:" + id).args(url);
        }
    }

    @Component
    static class FeedRepository {
        final List<FeedRow> rows = new CopyOnWriteArrayList<>();

        List<FeedRow> findAll() {
            return rows;
        }
    }

    @Component
    record FeedWorkers(DistributedSupervisor supervisor, FeedRepository feeds) {
        @Scheduled(fixedDelay = 5_000)
        void follow() {
            supervisor.ensureAll("feed:", this::specs);
        }

        List<ChildSpec> specs() {
            return feeds.findAll().stream().map(FeedRow::spec).toList();
        }
    }

    @Bean
    @Scope("prototype")
    FeedChild feed(String url) {
        return new FeedChild(url);
    }

    @Bean
    @Scope("prototype")
    ParserChild parser() {
        return new ParserChild();
    }

    @Bean
    @Scope("prototype")
    ReaderChild reader(String url, String parser) {
        return new ReaderChild(url, parser);
    }
}
