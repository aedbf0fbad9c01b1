package io.github.distributedsupervisor.boot.once;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/** Gives the tests of other packages the auto-configuration of this one, which is not public. */
@ImportAutoConfiguration(OncePerClusterAutoConfiguration.class)
public class WithOncePerCluster {

    public static final Class<?> AUTO_CONFIGURATION = OncePerClusterAutoConfiguration.class;
}
