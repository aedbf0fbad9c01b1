package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The class files in the packages of an application. Loads only the classes that declare a static {@link ThreadLocal}. */
public final class ApplicationClasses {

    private static final Logger LOG = LogText.logger(ApplicationClasses.class);
    private static final String LIBRARY = DistributedSupervisor.class.getPackageName() + ".";

    /** One class of each jar of the library. */
    private static final List<String> OF_LIBRARY = List.of(
            DistributedSupervisor.class.getName(), ApplicationClasses.class.getName(), LIBRARY + "test.TestSupervisor");

    /** @param root the directory or jar on the class path */
    record ClassFile(ClassDeclaration declaration, Resource resource, String root) {}

    private final ApplicationPackages packages;
    private final @Nullable ClassLoader classLoader;
    private final PathMatchingResourcePatternResolver resources;
    private final Map<String, ClassFile> files = new TreeMap<>();

    /** By the name of a class, whether it is a {@link ThreadLocal}. */
    private final Map<String, Boolean> threadLocals =
            new HashMap<>(Map.of(ThreadLocal.class.getName(), true, InheritableThreadLocal.class.getName(), true));

    /** Finds nothing in a native image, which has no class files. */
    public ApplicationClasses(ApplicationPackages packages, @Nullable ClassLoader classLoader) {
        this.packages = packages;
        this.classLoader = classLoader;
        this.resources = new PathMatchingResourcePatternResolver(classLoader);
        packages.names().stream()
                .filter(name -> !packages.contain(name))
                .flatMap(name -> Stream.of(resourcesOf(name)))
                .forEach(
                        resource -> read(resource).ifPresent(file -> files.putIfAbsent(file.declaration.name(), file)));
        // the package of the application may be a parent of the library's
        Set<String> roots = OF_LIBRARY.stream()
                .flatMap(name -> fileOf(name).stream())
                .map(ClassFile::root)
                .collect(Collectors.toSet());
        files.values().removeIf(file -> file.declaration.name().startsWith(LIBRARY) && roots.contains(file.root));
    }

    private Resource[] resourcesOf(String packageName) {
        try {
            return resources.getResources("classpath*:" + packageName.replace('.', '/') + "/**/*.class");
        } catch (IOException e) {
            throw new UncheckedIOException("the classes of the package " + packageName + " cannot be listed", e);
        }
    }

    private static Optional<ClassFile> read(Resource resource) {
        try {
            ClassDeclaration declaration = ClassDeclaration.read(resource);
            String root = resource.getURL().toString();
            for (int i = StringUtils.countOccurrencesOf(declaration.name(), "."); i >= 0; i--) {
                root = root.substring(0, Math.max(0, root.lastIndexOf('/')));
            }
            return Optional.of(new ClassFile(declaration, resource, root));
        } catch (IOException e) {
            LOG.debug("{} is not searched for ThreadLocals", resource, e);
            return Optional.empty();
        }
    }

    /** Also finds a class outside the packages. */
    private Optional<ClassFile> fileOf(String className) {
        if (files.containsKey(className)) {
            return Optional.of(files.get(className));
        }
        Resource resource = resources.getResource("classpath:" + className.replace('.', '/') + ".class");
        return resource.exists() ? read(resource) : Optional.empty();
    }

    private boolean isThreadLocal(String className) {
        Boolean known = threadLocals.get(className);
        if (known == null) {
            known = !className.startsWith("java.")
                    && fileOf(className)
                            .map(file -> file.declaration.superclass())
                            .filter(this::isThreadLocal)
                            .isPresent();
            threadLocals.put(className, known);
        }
        return known;
    }

    /**
     * The static {@link ThreadLocal}s whose values could travel, except those of tests. Initializes no class.
     *
     * @param entities tell where the application is on the class path
     */
    public List<FieldPropagator> threadLocals(Collection<Class<?>> entities) {
        TestClasses tests = new TestClasses(
                files,
                entities.stream()
                        .flatMap(type -> fileOf(type.getName()).stream())
                        .toList(),
                classLoader);
        ValueTypes values = new ValueTypes(packages);
        List<FieldPropagator> found = new ArrayList<>();
        for (ClassFile file : files.values()) {
            file.declaration.staticFields().forEach((field, type) -> {
                if (isThreadLocal(type) && !tests.include(file)) {
                    FieldPropagator.of(file.declaration.name(), field, classLoader)
                            .filter(each -> !isProxy(each.field().getDeclaringClass()))
                            .filter(each -> values.mayTravel(each.valueType()))
                            .ifPresent(found::add);
                }
            });
        }
        found.sort(Comparator.comparing(FieldPropagator::name));
        return found;
    }

    /** Spring generates such classes into the packages of an application that is compiled ahead of time. */
    private static boolean isProxy(Class<?> type) {
        return type.getName().contains(ClassUtils.CGLIB_CLASS_SEPARATOR);
    }
}
