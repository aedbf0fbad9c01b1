package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.boot.internal.threadlocals.ApplicationClasses.ClassFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/** Tells the classes of tests from those of the application, which share their packages. */
final class TestClasses {

    /** JUnit's own annotations for tests have the first one. */
    private static final List<String> OF_TESTS =
            List.of("org.junit.platform.commons.annotation.Testable", "org.junit.Test", "org.testng.annotations.Test");

    private final Map<String, ClassFile> files;
    private final List<ClassFile> entities;
    private final List<String> annotations;
    private final MetadataReaderFactory metadata;

    /** By directory or jar, whether it has a test. */
    private final Map<String, Boolean> roots = new HashMap<>();

    TestClasses(Map<String, ClassFile> files, List<ClassFile> entities, @Nullable ClassLoader classLoader) {
        this.files = files;
        this.entities = entities;
        this.annotations = OF_TESTS.stream()
                .filter(name -> ClassUtils.isPresent(name, classLoader))
                .toList();
        this.metadata = new SimpleMetadataReaderFactory(classLoader);
    }

    /**
     * A directory or jar with tests is no part of an application whose entities are elsewhere. If it has all the entities, only the
     * tests themselves are left out, with their nested classes, unless the application is nested there too.
     */
    boolean include(ClassFile file) {
        if (annotations.isEmpty()) {
            return false;
        }
        if (entities.stream().anyMatch(entity -> !entity.root().equals(file.root())) && hasTests(file.root())) {
            return true;
        }
        String outermost = outermostOf(file);
        return isTest(file)
                || (isTest(files.getOrDefault(outermost, file))
                        && entities.stream().map(TestClasses::outermostOf).noneMatch(outermost::equals));
    }

    private static String outermostOf(ClassFile file) {
        String name = file.declaration().name();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    private boolean hasTests(String root) {
        return roots.computeIfAbsent(
                root,
                any -> files.values().stream().anyMatch(file -> file.root().equals(root) && isTest(file)));
    }

    private boolean isTest(ClassFile file) {
        try {
            AnnotationMetadata type =
                    metadata.getMetadataReader(file.resource()).getAnnotationMetadata();
            return annotations.stream().anyMatch(name -> type.isAnnotated(name) || type.hasAnnotatedMethods(name));
        } catch (IOException e) {
            return false;
        }
    }
}
