package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ServerThreadsTest {

    @ParameterizedTest
    @CsvSource({
        "jetty,  false, tomcat.threads.max,     10, 200",
        "jetty,  true,  tomcat.threads.max,     10, 200",
        "jetty,  false, jetty.threads.max,      30, 30",
        "jetty,  true,  jetty.threads.max,      30, 30",
        "jetty,  true,  jetty.threads.max,      -1, 200",
        "jetty,  true,  jetty.max-connections,  50, 50",
        "tomcat, false, jetty.threads.max,      10, 200",
        "tomcat, false, tomcat.threads.max,     30, 30",
        "tomcat, false, tomcat.max-connections, 50, 50",
        "tomcat, true,  tomcat.threads.max,     30, 8192",
        "tomcat, true,  tomcat.max-connections, 50, 50",
        "tomcat, true,  tomcat.max-connections, -1, 2147483647"
    })
    void findsHowManyRequestsRunAtOnce(String server, boolean virtual, String property, int value, int requests) {
        Binder properties = new Binder(new MapConfigurationPropertySource(Map.of("server." + property, value)));

        assertThat(ServerThreads.mostRequests(properties, server.equals("jetty"), virtual))
                .isEqualTo(requests);
    }
}
