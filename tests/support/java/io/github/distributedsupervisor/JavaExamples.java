package io.github.distributedsupervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells whether the Java examples of a page consist of lines of the project's compiled sources. */
public final class JavaExamples {

    private static final Path ROOT = Path.of("..");
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^ *```java$(.*?)^ *```$");
    private static final Pattern COMMENT = Pattern.compile("(?m)(?<!\\S)(//.*|/\\*(?s:.*?)\\*/)");
    private static final Pattern END_OF_LINE = Pattern.compile("(?m);? *$|[.]{3}");
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private JavaExamples() {}

    public static List<String> of(String page) {
        return JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
    }

    /** Returns the examples that no source has. The tutorial counts as a source, because {@code .ci/tutorial} runs it. */
    public static List<String> notCompiled(List<String> examples) throws IOException {
        List<String> compiled = new ArrayList<>();
        compiled.add(compact(Files.readString(ROOT.resolve("docs/guide/tutorial.md"))));
        for (Path source : sources()) {
            if (source.toString().endsWith(".java")) {
                compiled.add(compact(Files.readString(source)));
            }
        }
        return examples.stream()
                .filter(example -> {
                    List<String> lines = linesOf(example);
                    return compiled.stream().noneMatch(source -> hasInOrder(source, lines));
                })
                .toList();
    }

    /** Whether the compacted source has the example's lines in their order. */
    public static boolean isPartOf(String example, String source) {
        return hasInOrder(source, linesOf(example));
    }

    private static List<String> linesOf(String example) {
        return Stream.of(END_OF_LINE.split(COMMENT.matcher(example).replaceAll(""), -1))
                .map(JavaExamples::compact)
                .toList();
    }

    private static boolean hasInOrder(String source, List<String> lines) {
        int position = 0;
        for (String code : lines) {
            position = source.indexOf(code, position);
            if (position < 0) {
                return false;
            }
            position += code.length();
        }
        return true;
    }

    public static String compact(String code) {
        return SPACE.matcher(COMMENT.matcher(code).replaceAll("")).replaceAll("");
    }

    /** Looks only into the sources, because other tests write into the build folders meanwhile. */
    public static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> top = Files.list(ROOT);
                Stream<Path> examples = Files.list(ROOT.resolve("examples"));
                Stream<Path> tests = Files.list(ROOT.resolve("tests"))) {
            for (Path folder : Stream.of(top, examples, tests)
                    .flatMap(modules -> modules)
                    .map(module -> module.endsWith("support") ? module : module.resolve("src"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
