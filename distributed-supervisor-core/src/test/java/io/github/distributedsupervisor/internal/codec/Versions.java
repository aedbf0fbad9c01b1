package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Stateful;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;

/** One version of an application: the body of the class {@code shop.App}, compiled into a class loader of its own. */
public final class Versions {

    private final ClassLoader loader;
    private final DefaultCodec codec;

    private Versions(ClassLoader loader) {
        this.loader = loader;
        this.codec = new DefaultCodec(loader, Set.of("shop", "com.google", "org.springframework"));
    }

    public static Versions compile(Path parent, String body, String... renamedClasses) {
        return compile(
                parent,
                body,
                List.of("-proc:none"),
                String.join("\n", renamedClasses).getBytes(StandardCharsets.UTF_8));
    }

    static Versions compile(Path parent, String body, List<String> options, byte[] renames) {
        try {
            Path directory = Files.createTempDirectory(parent, "version");
            Path source = Files.writeString(
                    directory.resolve("App.java"),
                    "package shop; import java.util.*; import java.math.*; import java.io.*; import io.github.distributedsupervisor.*;"
                            + " public class App {" + body + "}");
            Path renamed = directory.resolve(Renames.FILE);
            Files.createDirectories(renamed.getParent());
            Files.write(renamed, renames);
            List<String> libraries = new ArrayList<>();
            for (Class<?> type :
                    List.of(Stateful.class, com.google.common.collect.ImmutableList.class, lombok.Builder.class)) {
                if (type == Stateful.class || body.contains(type.getPackageName())) {
                    libraries.add(Path.of(type.getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI())
                            .toString());
                }
            }
            List<String> arguments = new ArrayList<>(options);
            arguments.addAll(List.of(
                    "-cp", String.join(File.pathSeparator, libraries), "-d", directory.toString(), source.toString()));
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
            assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
            return new Versions(
                    new URLClassLoader(new URL[] {directory.toUri().toURL()}, Versions.class.getClassLoader()));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    public DefaultCodec codec() {
        return codec;
    }

    public ClassLoader loader() {
        return loader;
    }

    /** Calls a static method of the class. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T get(String method) {
        try {
            var declared = loader.loadClass("shop.App").getDeclaredMethod(method);
            declared.setAccessible(true);
            return (T) declared.invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(method, e);
        }
    }

    /** The bytes of what the method {@code value} returns. */
    byte[] write() {
        return codec.encode(get("value"));
    }
}
