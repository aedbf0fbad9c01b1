package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs on this build and on the last release. */
@SpringBootApplication(proxyBeanMethods = false, excludeName = "io.github.distributedsupervisor.test.RealSupervisors")
public class LedgerApplication {

    /** Whether this process runs the last release. */
    public static final boolean RELEASED = DistributedSupervisor.class
            .getProtectionDomain()
            .getCodeSource()
            .getLocation()
            .getPath()
            .contains("/.releases/");

    @Bean
    ThreadLocalAccessor<String> tenant() {
        return new ThreadLocalAccessor<>() {
            @Override
            public Object key() {
                return "tenant";
            }

            @Override
            public @Nullable String getValue() {
                return Caller.TENANT.get();
            }

            @Override
            public void setValue(String id) {
                Caller.TENANT.set(id);
            }

            @Override
            public void setValue() {
                Caller.TENANT.remove();
            }
        };
    }
}
