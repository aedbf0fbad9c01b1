package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.setup.BuildChecksum;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The name of a build follows its classes, and nothing else. */
class BuildChecksumTest {

    private static final Map<String, String> SHOP = Map.of("shop/Cart.class", "one", "shop/Cart$Line.class", "two");
    private static final Map<String, String> LIBRARY = Map.of("org/library/Tool.class", "three");

    @TempDir
    Path folder;

    private Path jar(String name, Map<String, String> files) throws IOException {
        Path jar = folder.resolve(name);
        Files.createDirectories(jar.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private Path directory(String name, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(name).resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return folder.resolve(name);
    }

    private static Map<String, String> with(Map<String, String> files, String name, String content) {
        Map<String, String> more = new HashMap<>(files);
        more.put(name, content);
        return more;
    }

    private static String buildOf(Object... entries) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Object entry : entries) {
            urls.add((entry instanceof Path path ? path.toUri() : (URI) entry).toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
            return BuildChecksum.of(loader);
        }
    }

    @Test
    void thePackagingMakesNoDifference() throws IOException {
        Path library = jar("my lib/library.jar", LIBRARY);
        String build = buildOf(directory("classes", SHOP), library);

        assertThat(buildOf(directory("other/library", LIBRARY), jar("shop.jar", SHOP)))
                .isEqualTo(build);
        assertThat(buildOf(jar(
                        "extracted.jar",
                        with(SHOP, "META-INF/MANIFEST.MF", "Class-Path: my%20lib/library.jar extracted.jar\n"))))
                .isEqualTo(build);
        Path fat = jar(
                "fat.jar",
                Map.of(
                        "BOOT-INF/classes/",
                        "",
                        "BOOT-INF/classes/shop/Cart.class",
                        "one",
                        "BOOT-INF/classes/shop/Cart$Line.class",
                        "two",
                        "org/springframework/boot/loader/launch/JarLauncher.class",
                        "launcher"));
        assertThat(buildOf(fat, URI.create("jar:" + fat.toUri() + "!/BOOT-INF/classes/"), library))
                .isEqualTo(build);
    }

    @Test
    void resourcesAndEntriesThatTheJvmSkipsMakeNoDifference() throws IOException {
        assertThat(buildOf(
                        directory("a", with(SHOP, "application.yaml", "pod: a")),
                        folder.resolve("missing.jar"),
                        Files.writeString(folder.resolve("broken.jar"), "no jar")))
                .isEqualTo(buildOf(directory("b", SHOP)));
    }

    @Test
    void eachChangeOfAClassOrDependencyGivesAnotherBuild() throws IOException {
        Path library = jar("library.jar", LIBRARY);
        Path shop = directory("shop", SHOP);

        assertThat(List.of(
                        buildOf(shop, library),
                        buildOf(shop),
                        buildOf(directory("changed", with(SHOP, "shop/Cart.class", "One")), library),
                        buildOf(directory("added", with(SHOP, "shop/Order.class", "one")), library),
                        buildOf(
                                directory("swapped", Map.of("shop/Cart.class", "two", "shop/Cart$Line.class", "one")),
                                library),
                        buildOf(shop, jar("newer/library.jar", with(LIBRARY, "org/library/Tool.class", "four")))))
                .doesNotHaveDuplicates();
    }
}
