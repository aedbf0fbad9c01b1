package io.github.distributedsupervisor.boot.released;

import static java.util.stream.Collectors.joining;

import com.jayway.jsonpath.JsonPath;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.NodeUpEvent;
import io.github.distributedsupervisor.boot.actuate.ReferenceTables;
import io.github.distributedsupervisor.test.ChildProbe;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.ClassUtils;

/**
 * Lists what the three published modules on the class path offer, one promise in each line. A later version keeps the
 * promises when it has all these lines, and no new one that begins with {@link #DUTY} for one of these types.
 */
final class Offers {

    /** Begins the line of a method that an implementation must have, or of an element that an annotation must set. */
    static final String DUTY = "duty ";

    /** The class behind the properties is no API. Its types are listed under the name that they had in f4f6c828. */
    private static final String PROPERTIES_RELEASED = "boot.autoconfigure.SupervisorProperties";

    private static final String PROPERTIES_NOW = "boot.internal.settings.SupervisorProperties";
    private static final String ROOT = "io.github.distributedsupervisor.";

    private final SortedSet<String> lines = new TreeSet<>();

    private Offers() {}

    /** The only argument is the directory to write to; see {@code .ci/fixtures}. */
    public static void main(String[] arguments) throws Exception {
        Files.write(Path.of(arguments[0], "offers.txt"), list());
    }

    static SortedSet<String> list() throws IOException, URISyntaxException, ReflectiveOperationException {
        Offers offers = new Offers();
        for (Class<?> anchor : List.of(DistributedSupervisor.class, ChildProbe.class, NodeUpEvent.class)) {
            Path module = Path.of(
                    anchor.getProtectionDomain().getCodeSource().getLocation().toURI());
            try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module)) {
                offers.module(jar == null ? module : jar.getPath("/"));
            }
        }
        offers.routes();
        offers.meters();
        return offers.lines;
    }

    private void module(Path root) throws IOException, ReflectiveOperationException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file).toString().replace('\\', '/');
                if (name.endsWith(".class") && !name.contains("/internal/") && !name.endsWith("-info.class")) {
                    type(load(name.replace(".class", "").replace('/', '.')));
                } else if (name.endsWith("/spring-configuration-metadata.json")) {
                    properties(Files.readString(file));
                } else if (name.endsWith(".sql")) {
                    add("script " + name);
                }
            }
        }
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, Offers.class.getClassLoader());
    }

    private static boolean isVisible(Class<?> type) {
        return type == null || (isVisible(type.getModifiers()) && isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private void type(Class<?> type) throws IllegalAccessException {
        if (!isVisible(type)) {
            return;
        }
        String name = type.getName();
        String kind = type.isInterface() ? "interface" : type.isRecord() ? "record" : "class";
        add("type " + name + " is " + kind + bounds(type.getTypeParameters()));
        boolean open = !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
        if (open) {
            add("type " + name + " can be extended");
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            add("type " + name + " is concrete");
        }
        if (type.isRecord()) {
            // a record pattern names all components
            add("type " + name + " has components " + Arrays.toString(type.getRecordComponents()));
        }
        ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(each -> each != type && isVisible(each))
                .forEach(each -> add("type " + name + " is a " + each.getName()));
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            if (each != type) {
                add("type " + name + " is a " + each.getName());
            }
            for (Method method : each.getDeclaredMethods()) {
                if (Modifier.isProtected(method.getModifiers())) {
                    method(type, method, open);
                }
            }
        }
        for (Method method : type.getMethods()) {
            method(type, method, open);
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isOffered(constructor)) {
                add("constructor " + name + signature(constructor));
            }
        }
        for (Field field : type.getFields()) {
            field(type, field);
        }
    }

    private static boolean isOffered(Member member) {
        return isVisible(member.getModifiers())
                && !member.isSynthetic()
                && member.getDeclaringClass().getName().startsWith(ROOT);
    }

    private void method(Class<?> type, Method method, boolean open) {
        String name = type.getName() + " " + method.getName() + signature(method);
        if (open && Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null) {
            add(DUTY + name);
        }
        if (!isOffered(method) || List.of("toString", "hashCode", "equals").contains(method.getName())) {
            return;
        }
        int modifiers = Modifier.PUBLIC | Modifier.STATIC | (open ? Modifier.FINAL : 0);
        String returns = Modifier.toString(method.getModifiers() & modifiers) + " "
                + method.getGenericReturnType().getTypeName();
        add("method " + name + ": " + returns
                + (method.getDefaultValue() == null ? "" : " default " + text(method.getDefaultValue())));
    }

    private void field(Class<?> type, Field field) throws IllegalAccessException {
        if (isOffered(field)) {
            field.setAccessible(true); // it can be inherited from a class that is not public
            Object value = Modifier.isStatic(field.getModifiers()) && !field.isEnumConstant() ? field.get(null) : null;
            boolean plain = value instanceof Comparable || value instanceof Record;
            add("field " + type.getName() + " " + field.getName() + ": "
                    + field.getGenericType().getTypeName() + (plain ? " = " + value : ""));
        }
    }

    private static String signature(Executable member) {
        return bounds(member.getTypeParameters()) + "(" + names(member.getGenericParameterTypes())
                + (member.isVarArgs() ? "..." : "") + ")"
                + (member.getExceptionTypes().length == 0 ? "" : " throws " + names(member.getExceptionTypes()));
    }

    private static String bounds(TypeVariable<?>[] variables) {
        return Stream.of(variables)
                .map(each -> "<" + each.getName() + " extends " + names(each.getBounds()) + ">")
                .collect(joining());
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(joining(", "));
    }

    private static String text(Object value) {
        return value instanceof Object[] values ? Arrays.toString(values) : String.valueOf(value);
    }

    private void properties(String metadata) throws ReflectiveOperationException {
        List<Map<String, Object>> properties =
                JsonPath.read(metadata.replace(PROPERTIES_NOW, PROPERTIES_RELEASED), "$.properties");
        for (Map<String, Object> each : properties) {
            add("property " + each.get("name") + ": " + each.get("type") + " = " + each.get("defaultValue"));
        }
        // the metadata does not describe the elements of a list
        Class<?> child = load(
                ROOT + (metadata.contains(PROPERTIES_NOW) ? PROPERTIES_NOW : PROPERTIES_RELEASED) + "$DeclaredChild");
        for (Constructor<?> constructor : child.getDeclaredConstructors()) {
            for (Parameter each : constructor.getParameters()) {
                DefaultValue usual = each.getAnnotation(DefaultValue.class);
                add("property distributed-supervisor.children[n]." + each.getName() + ": "
                        + each.getType().getName() + " = " + (usual == null ? null : text(usual.value())));
            }
        }
    }

    private void routes() throws ReflectiveOperationException {
        Class<?> endpoint = load(ROOT + "boot.actuate.SupervisorEndpoint");
        for (Method method : endpoint.getDeclaredMethods()) {
            for (Annotation annotation : method.getAnnotations()) {
                String verb = annotation.annotationType().getSimpleName();
                if (verb.endsWith("Operation")) {
                    route(
                            verb + " /actuator/"
                                    + endpoint.getAnnotation(Endpoint.class).id(),
                            method);
                }
            }
        }
        for (String name : List.of("ADDRESS", "PAGE", "DATA", "MARK")) {
            Field field = load(ROOT + "boot.actuate.Console").getDeclaredField(name);
            field.setAccessible(true);
            add("route of the console " + field.get(null));
        }
        for (Class<?> view : load(ROOT + "boot.actuate.SupervisorViews").getDeclaredClasses()) {
            for (RecordComponent each : view.isRecord() ? view.getRecordComponents() : new RecordComponent[0]) {
                add("json " + view.getSimpleName() + "." + each.getName() + ": "
                        + each.getGenericType().getTypeName());
            }
        }
    }

    private void route(String start, Method method) {
        String route = Stream.of(method.getParameters())
                .filter(each -> each.isAnnotationPresent(Selector.class))
                .map(each -> "/{" + each.getName() + "}")
                .collect(joining("", "route " + start, ""));
        add(route);
        Stream.of(method.getParameters())
                .filter(each -> !each.isAnnotationPresent(Selector.class))
                .forEach(each -> add(route + " takes " + each.getName()));
    }

    /** The last cell of each row is a description. */
    private void meters() {
        ReferenceTables.meters().forEach(row -> add("meter " + row.subList(0, row.size() - 1)));
        ReferenceTables.observations().forEach(row -> add("observation " + row.subList(0, row.size() - 1)));
        ReferenceTables.health()
                .forEach(row -> Stream.of(row.get(0).split(", ")).forEach(key -> add("health " + key)));
    }

    private void add(String line) {
        lines.add(line.replace(ROOT, "").replace("java.lang.", "").replace("`", ""));
    }
}
