package io.github.distributedsupervisor.compatibility.transactions;

import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs {@link TransactionsContract} with each usual way to connect to PostgreSQL. */
@EnabledIfSystemProperty(named = Shop.POSTGRESQL, matches = ".+")
class TransactionsIT {

    @Nested
    class TwoReplicas extends TransactionsContract {
        @Override
        void start() {
            shop.start();
            shop.start();
        }
    }

    @Nested
    class BehindPgBouncer extends TransactionsContract {
        private PgBouncer pooler;

        @Override
        void start() throws IOException {
            pooler = new PgBouncer(shop);
            shop.start("spring.datasource.url=" + pooler.url);
            shop.start("spring.datasource.url=" + pooler.url);
        }

        @Override
        void stop() {
            try {
                super.stop();
            } finally {
                pooler.close();
            }
        }
    }

    @Nested
    class LazyConnections extends TransactionsContract {
        @Override
        void start() {
            shop.start("spring.datasource.connection-fetch=lazy");
        }
    }

    @Nested
    class WithoutAutoCommit extends TransactionsContract {
        @Override
        void start() {
            shop.start(
                    "spring.datasource.hikari.auto-commit=false",
                    "spring.jpa.properties.hibernate.connection.provider_disables_autocommit=true");
        }
    }

    @Nested
    class SeparatePoolOfTheStore extends TransactionsContract {
        @Override
        void start() {
            shop.start("shop.store-url=" + shop.url);
        }
    }
}
