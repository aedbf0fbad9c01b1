package io.github.distributedsupervisor.boot.optional;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.ClassUtils;

/** The starter is compiled against HikariCP. A filter would not hide that from its classes, so they are loaded anew. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WithoutHikariTest {

    private static URLClassLoader withoutHikari;

    @BeforeAll
    static void hideHikari() throws IOException {
        List<URL> rest = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.isEmpty() && !entry.contains("HikariCP")) {
                rest.add(Path.of(entry).toUri().toURL());
            }
        }
        withoutHikari = new URLClassLoader(rest.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    @AfterAll
    static void closeLoader() throws IOException {
        withoutHikari.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void entityKeepsItsStateAcrossARestart(boolean pooled, CapturedOutput output) throws Exception {
        assertThat(ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", withoutHikari))
                .isFalse();
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(withoutHikari);
        try {
            assertThat(withoutHikari
                            .loadClass(Shop.class.getName())
                            .getMethod("addInTwoRuns", boolean.class)
                            .invoke(null, pooled))
                    .isEqualTo(List.of(1, 2));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        assertThat(output.getAll().contains("its DataSource is not a single HikariCP pool"))
                .as("the store shares the connections of another pool, and logs in like a plain source")
                .isEqualTo(pooled);
        assertThat(output).doesNotContain("NoClassDefFoundError", "a direct connection has failed");
    }

    interface Tally {
        int add();
    }

    @SupervisedEntity("tally-without-hikari")
    static class TallyChild extends EntityChild<Integer> implements Tally {
        TallyChild() {
            super(0);
        }

        @Override
        public int add() {
            setState(state() + 1);
            return state();
        }
    }

    public static class Shop {

        public static List<Integer> addInTwoRuns(boolean pooled) {
            Applications applications = new Applications();
            String url = "shop.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
            List<Integer> answers = new ArrayList<>();
            for (int run = 0; run < 2; run++) {
                try (ConfigurableApplicationContext node =
                        applications.start(Shop.class, url, "shop.pooled=" + pooled)) {
                    answers.add(node.getBean(DistributedSupervisor.class)
                            .entity(Tally.class, "1")
                            .add());
                }
            }
            return answers;
        }

        @Bean
        DataSource dataSource(Environment environment) {
            String url = environment.getRequiredProperty("shop.url");
            if (environment.getRequiredProperty("shop.pooled", Boolean.class)) {
                return JdbcConnectionPool.create(url, "sa", "");
            }
            DriverManagerDataSource plain = new DriverManagerDataSource(url, "sa", "");
            plain.setDriverClassName("org.h2.Driver"); // the DriverManager has only found that of the other loader
            return plain;
        }

        @Bean
        @Scope("prototype")
        TallyChild tally() {
            return new TallyChild();
        }
    }
}
