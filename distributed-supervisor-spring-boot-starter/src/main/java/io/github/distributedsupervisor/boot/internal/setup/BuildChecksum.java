package io.github.distributedsupervisor.boot.internal.setup;

import io.github.distributedsupervisor.internal.support.LogText;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.springframework.util.ResourceUtils;
import org.springframework.util.StringUtils;

/**
 * Names the build of an application: a sum over the names and checksums of all classes on its class path. So it does
 * not depend on their order, places, times or packaging. Resources are left out, because replicas may have different
 * configuration files. A jar lists the checksums of its entries, so only classes in directories are read.
 */
public final class BuildChecksum {

    private static final Logger LOG = LogText.logger(BuildChecksum.class);

    /** A directory with more entries, such as the root of a machine, is no output of a build, and is left out. */
    private static final int MOST_FILES = 200_000;

    /** The sum of each loader without its parent. It stays the same when a compiler replaces classes that are loaded. */
    private static final Map<ClassLoader, Long> SUMS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Set<Path> visited = new HashSet<>();
    private long sum;

    private BuildChecksum() {}

    /** Twelve hexadecimal digits. */
    public static String of(ClassLoader loader) {
        long sum = 0;
        for (ClassLoader each = loader; each != null; each = each.getParent()) {
            sum += SUMS.computeIfAbsent(each, BuildChecksum::sumOf);
        }
        return HexFormat.of().toHexDigits(sum, 12);
    }

    private static long sumOf(ClassLoader loader) {
        BuildChecksum checksum = new BuildChecksum();
        if (loader instanceof URLClassLoader withUrls) {
            for (URL url : withUrls.getURLs()) {
                checksum.add(url);
            }
        } else if (loader == ClassLoader.getSystemClassLoader()) {
            entriesOf("java.class.path").forEach(checksum::add);
            entriesOf("jdk.module.path").forEach(checksum::addModules);
        }
        return checksum.sum;
    }

    private static Stream<File> entriesOf(String property) {
        return Stream.of(StringUtils.tokenizeToStringArray(
                        System.getProperty(property), File.pathSeparator, false, true))
                .map(File::new);
    }

    /** An entry of the module path can also be a directory of jars. */
    private void addModules(File entry) {
        add(entry);
        File[] jars = entry.listFiles((directory, name) -> name.endsWith(".jar"));
        if (jars != null) {
            Stream.of(jars).forEach(this::add);
        }
    }

    private void add(URL url) {
        try {
            if (ResourceUtils.isFileURL(url)) {
                add(ResourceUtils.getFile(url));
            } else if (ResourceUtils.isJarURL(url) && url.openConnection() instanceof JarURLConnection nested) {
                nested.setUseCaches(false); // the class loader goes on using its own
                try (JarFile jar = nested.getJarFile()) {
                    addEntries(jar, Objects.requireNonNullElse(nested.getEntryName(), ""));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} is no part of the name of the build", url, e);
        }
    }

    private void add(File entry) {
        try {
            Path path = entry.toPath().toRealPath();
            if (!visited.add(path)) {
                return;
            }
            if (Files.isDirectory(path)) {
                Directory directory = new Directory(path);
                Files.walkFileTree(path, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, directory);
                sum += directory.files > MOST_FILES ? 0 : directory.sum;
            } else {
                addJar(path);
            }
        } catch (IOException | RuntimeException e) { // the JVM skips such an entry too
            LOG.debug("{} is no part of the name of the build", entry, e);
        }
    }

    private void addJar(Path path) throws IOException {
        try (JarFile jar = new JarFile(path.toFile(), false)) {
            addEntries(jar, "");
            Manifest manifest = jar.getManifest();
            String more = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            for (String relative : StringUtils.tokenizeToStringArray(more, " ")) {
                add(path.toUri().resolve(relative).toURL());
            }
        }
    }

    private void addEntries(JarFile jar, String root) {
        jar.stream().forEach(entry -> {
            String name = entry.getName().startsWith(root) ? entry.getName().substring(root.length()) : "";
            if (isClass(name)) {
                sum += mix(name, entry.getCrc());
            }
        });
    }

    /** No package has a dash, unlike BOOT-INF and META-INF. Only some packagings have the launcher and its tools. */
    private static boolean isClass(String name) {
        return name.endsWith(".class")
                && name.indexOf('-') < 0
                && !name.startsWith("org/springframework/boot/loader/")
                && !name.startsWith("org/springframework/boot/jarmode/");
    }

    private static long mix(String name, long crc) {
        return new SplittableRandom((long) name.hashCode() << Integer.SIZE | crc).nextLong();
    }

    private static final class Directory extends SimpleFileVisitor<Path> {

        private final Path root;
        private int files;
        private long sum;

        Directory(Path root) {
            this.root = root;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            boolean isPackage = directory.equals(root)
                    || directory.getFileName().toString().chars().allMatch(Character::isJavaIdentifierPart);
            return isPackage ? next() : FileVisitResult.SKIP_SUBTREE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            String name = root.relativize(file).toString().replace(File.separatorChar, '/');
            if (attributes.isRegularFile() && isClass(name)) {
                CRC32 crc = new CRC32();
                crc.update(Files.readAllBytes(file));
                sum += mix(name, crc.getValue());
            }
            return next();
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return next();
        }

        private FileVisitResult next() {
            return ++files > MOST_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
        }
    }
}
