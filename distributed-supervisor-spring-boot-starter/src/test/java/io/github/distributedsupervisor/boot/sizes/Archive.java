package io.github.distributedsupervisor.boot.sizes;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application whose children take, return and keep values of any size. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
@Import(Archive.Rows.class)
class Archive {

    record Page(String text) {}

    record Scanned(Object content) {}

    record Tree(@Nullable Tree left, @Nullable Tree right) {}

    enum Kind {
        TEXT,
        EURO_SIGNS,
        RECORD,
        LIST,
        BYTES;

        /** A value of about this many bytes. */
        Object of(int bytes) {
            return switch (this) {
                case TEXT -> "x".repeat(bytes);
                case EURO_SIGNS -> "€".repeat(bytes / 3);
                case RECORD -> new Page("x".repeat(bytes));
                case LIST -> List.of("x".repeat(bytes));
                case BYTES -> new byte[bytes];
            };
        }
    }

    static class Rows {
        @Autowired
        JdbcTemplate jdbc;

        void insert(String subject) {
            jdbc.update("insert into archive_row values (?)", subject);
        }

        @DurableEventListener("index")
        void on(Scanned event) {}
    }

    /** Each method but {@code count} adds one to the count. */
    interface Shelf {
        Object give(Kind kind, int bytes);

        CompletableFuture<Object> giveLater(Kind kind, int bytes);

        Object giveOnce(@RequestKey String key, Kind kind, int bytes);

        void take(Object value);

        void keep(Kind kind, int bytes);

        int count();
    }

    interface Ledger {
        Object book(String subject, Kind kind, int bytes);

        int count();
    }

    record Content(int count, @Nullable Object kept) {}

    abstract static class AnyShelf extends EntityChild<Content> implements Shelf {
        AnyShelf() {
            super(new Content(0, null));
        }

        @Override
        public Object give(Kind kind, int bytes) {
            setState(new Content(count() + 1, null));
            return kind.of(bytes);
        }

        @Override
        public CompletableFuture<Object> giveLater(Kind kind, int bytes) {
            return CompletableFuture.completedFuture(give(kind, bytes));
        }

        @Override
        public Object giveOnce(String key, Kind kind, int bytes) {
            return give(kind, bytes);
        }

        @Override
        public void take(Object value) {
            setState(new Content(count() + 1, value));
        }

        @Override
        public void keep(Kind kind, int bytes) {
            take(kind.of(bytes));
        }

        @Override
        public int count() {
            return state().count();
        }
    }

    @SupervisedEntity(value = "plain", transactional = false)
    static class PlainShelf extends AnyShelf {}

    @SupervisedEntity("shelf")
    static class TransactionalShelf extends AnyShelf implements Ledger {
        @Autowired
        Rows rows;

        @Override
        @Transactional
        public Object book(String subject, Kind kind, int bytes) {
            rows.insert(subject);
            return give(kind, bytes);
        }
    }

    @SupervisedChild("clerk")
    static class Clerk implements Child, Stateful<Integer>, Ledger {
        @Autowired
        Rows rows;

        private int count;

        @Override
        @Transactional
        public Object book(String subject, Kind kind, int bytes) {
            rows.insert(subject);
            count++;
            return kind.of(bytes);
        }

        @Override
        public int count() {
            return count;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }
}
