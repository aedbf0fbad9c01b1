package io.github.distributedsupervisor.compatibility.plainspring;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Plain Spring is the oracle for transactional children and durable messages. Runs on H2, or with {@code .ci/postgresql} or {@code .ci/mariadb}. */
class PlainSpringIT {

    private static final String ON_MYSQL =
            "io.github.distributedsupervisor.compatibility.plainspring.PlainSpringIT#isOnMysql";

    private static Office running;

    @BeforeAll
    static void start() {
        running = new Office(new Database(), LeakCases.Background::addTo);
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    @Nested
    class WithJdbc extends BeanAndChildContract {
        WithJdbc() {
            super(running, Office.JDBC);
        }
    }

    @Nested
    class WithJpa extends BeanAndChildContract {
        WithJpa() {
            super(running, Office.JPA);
        }
    }

    @Nested
    class AsEntityWithEvents extends BeanAndChildContract {
        AsEntityWithEvents() {
            super(running, Office.JPA);
        }

        @Override
        boolean usesAnnotations() {
            return true;
        }
    }

    @Nested
    class WithManySends extends ManySendsCases {
        WithManySends() {
            super(running);
        }
    }

    @Nested
    class WithFailingSends extends FailingSendCases {
        WithFailingSends() {
            super(running);
        }
    }

    @Nested
    class WithFailingCallbacks extends LeakCases {
        WithFailingCallbacks() {
            super(running);
        }
    }

    @Nested
    class WithAnyFailureText extends FailureTextCases {
        WithAnyFailureText() {
            super(running);
        }
    }

    @Nested
    class WithAdvice extends AdviceCases {
        WithAdvice() {
            super(running);
        }
    }

    @Nested
    class WithLibraries extends LibraryCases {
        WithLibraries() {
            super(running);
        }
    }

    @Nested
    @EnabledIfSystemProperty(named = Database.POSTGRESQL, matches = ".+")
    class OnPostgres extends PostgresCases {
        OnPostgres() {
            super(running);
        }
    }

    @Nested
    @EnabledIfSystemProperty(named = Database.POSTGRESQL, matches = ".+")
    class WithJoinedCommits extends JoinedCommitCases {
        WithJoinedCommits() {
            super(running);
        }
    }

    @Nested
    @EnabledIf(ON_MYSQL)
    class OnMysql extends MysqlCases {}

    @Nested
    @EnabledIf(ON_MYSQL)
    class WithUnsafeMysql extends MysqlRefusalCases {}

    static boolean isOnMysql() {
        return Database.MYSQL;
    }
}
