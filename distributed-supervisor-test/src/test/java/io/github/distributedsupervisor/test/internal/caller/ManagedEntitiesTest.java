package io.github.distributedsupervisor.test.internal.caller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManagedEntitiesTest {

    /** The JVM loads some types already to verify a class, although no statement that uses them runs. */
    @Test
    void loadsWithoutHibernate() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("hibernate-core")) {
                classPath.add(new File(entry).toURI().toURL());
            }
        }

        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.getResource("org/hibernate/Session.class")).isNull();
            Class<?> loaded = Class.forName(ManagedEntities.class.getName(), true, loader);
            assertThat(loaded.getClassLoader()).isSameAs(loader);
        }
    }
}
