package io.github.distributedsupervisor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.compatibility.cache.CacheApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adding the starter does not change the cache of an application. */
class CacheIT {

    private static final String STARTER = "distributed-supervisor.*|spring-boot-hazelcast.*|hazelcast.*";
    private static final String ONLY_HAZELCAST_SPRING_AND_CAFFEINE = "cache-api.*|jcache.*";

    @RegisterExtension
    final Processes processes = new Processes();

    private String cacheWithout(String files, String... arguments) throws IOException {
        String output = processes.start(
                Processes.classPathWithout(files), CacheApplication.class.getName(), "; supervisor: ", arguments);
        return output.lines()
                .filter(line -> line.startsWith("cache: "))
                .findFirst()
                .orElse(output);
    }

    // the missing file ends a wrong choice of JCache before Hazelcast's provider looks for a cluster
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "Caffeine and cache-api, hazelcast-spring.*|jcache.*, true, plain",
        "Caffeine and cache-api with a disabled supervisor, hazelcast-spring.*|jcache.*, false, spring.cache.jcache.config=none.xml",
        "Caffeine and hazelcast-spring, cache-api.*|jcache.*, true, plain",
        "no cache library but cache-api and hazelcast-spring, caffeine.*|jcache.*, true, plain",
        "another JCache provider, hazelcast-spring.*, true, ask-jcache"
    })
    void cacheStaysTheSame(String libraries, String without, boolean enabled, String option) throws IOException {
        String[] arguments = {
            "--distributed-supervisor.enabled=" + enabled, "--spring.cache.cache-names=rates", "--" + option
        };
        String before = cacheWithout(without + "|" + STARTER, arguments);
        assertThat(before).startsWith("cache: ");

        assertThat(cacheWithout(without, arguments))
                .isEqualTo(before.replace("supervisor: false", "supervisor: " + enabled));
    }

    @Test
    void hazelcastIsTheCacheWhenAskedFor() throws IOException {
        assertThat(cacheWithout(ONLY_HAZELCAST_SPRING_AND_CAFFEINE, "--spring.cache.type=hazelcast"))
                .startsWith("cache: com.hazelcast.");
    }

    @Test
    void hazelcastIsTheJCacheProviderWhenNamed() throws IOException {
        assertThat(cacheWithout(
                        "hazelcast-spring.*",
                        "--spring.cache.cache-names=rates",
                        "--spring.cache.jcache.provider=com.hazelcast.cache.HazelcastMemberCachingProvider"))
                .startsWith("cache: com.hazelcast.");
    }

    @Test
    void hazelcastOfTheApplicationStaysItsCache(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("hazelcast.yaml"), """
                hazelcast:
                  cluster-name: cache-of-the-application
                  properties: {hazelcast.socket.bind.any: false}
                  network:
                    port: {port: 22600}
                    interfaces: {enabled: true, interfaces: [127.0.0.1]}
                    join: {auto-detection: {enabled: false}, multicast: {enabled: false}}
                """);

        assertThat(cacheWithout(ONLY_HAZELCAST_SPRING_AND_CAFFEINE, "--spring.hazelcast.config=" + config.toUri()))
                .startsWith("cache: com.hazelcast.");
    }
}
