package io.github.distributedsupervisor.architecture;

import static io.github.distributedsupervisor.JavaExamples.compact;
import static io.github.distributedsupervisor.JavaExamples.isPartOf;
import static io.github.distributedsupervisor.JavaExamples.sources;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.JavaExamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files, headings, tests, classes and messages to which the pages refer exist, and their examples compile. */
class PagesTest {

    private static final Path ROOT = Path.of("..");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern LINK = Pattern.compile("(?:]\\(|src=\")(?!https?:)([^)\"]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    private static final Pattern TEST = Pattern.compile("`([A-Z]\\w+(?:Test|IT))[`.]");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)[`.]");
    private static final Pattern CLASS_IN_JAVADOC = Pattern.compile("\\{@code ([A-Z][a-z]\\w*)[}.]");
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+[.](?:md|yaml)");
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern QUOTATION = Pattern.compile("\"([^\"]+)\"");
    private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern RELEASE_IN_TABLE = Pattern.compile("(?m)^\\| (\\d+[.]\\d+[.]\\d+) \\|");
    private static final Pattern OWN_VERSION = Pattern.compile("<version>(\\d[\\d.]*)");
    private static final Pattern COMMIT = Pattern.compile("\\b(?=\\d*[a-f])(?=[a-f]*\\d)[\\da-f]{7,40}\\b");

    @Test
    void noLinkIsDead() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            deadLinks(page).forEach(link -> dead.add(page + ": " + link));
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void findsDeadLinksAndAnchors(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), "## The `user`, again\n```\n# comment\n```\n");
        Path page = Files.writeString(
                folder.resolve("page.md"),
                "# Top\n[a](#top) [b](#end) [c](other.md#the-user-again) [d](other.md#comment) [e](gone.md)"
                        + " <img src=\"gone.png\">");

        assertThat(deadLinks(page)).containsExactly("#end", "other.md#comment", "gone.md", "gone.png");
    }

    @Test
    void javaExamplesAreCompiled() throws IOException {
        List<String> examples = new ArrayList<>();
        for (Path page : pages()) {
            examples.addAll(JavaExamples.of(Files.readString(page)));
        }

        assertThat(examples).hasSizeGreaterThan(60);
        assertThat(JavaExamples.notCompiled(examples)).isEmpty();
    }

    @Test
    void anExampleMayOmitLinesButNotChangeThem() {
        String source = compact("@Override void pay() { check(); book(1); log(); }");

        assertThat(isPartOf("void pay() { // a remark\n    ...\n    book(1);\n}", source))
                .isTrue();
        assertThat(isPartOf("void pay() {\n    book(2);\n}", source)).isFalse();
        assertThat(isPartOf("book(1);\ncheck();", source)).isFalse();
    }

    @Test
    void namedTestsExist() throws IOException {
        Set<String> classes = classes();
        for (Path page : pages()) {
            assertThat(find(TEST, page).filter(name -> !classes.contains(name)))
                    .as("missing tests in %s", page)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/design/how-it-works.md", "CONTRIBUTING.md"})
    void classesForContributorsExist(String page) throws IOException {
        Set<String> classes = classes();
        List<String> named = find(CLASS, ROOT.resolve(page)).toList();

        assertThat(named).hasSizeGreaterThan(20).allMatch(classes::contains);
    }

    @Test
    void classesOfTheDesignPagesAndPackageCommentsExist() throws IOException {
        Set<String> classes = classes();
        Set<String> ofOthers = Set.of(
                "Error",
                "ErrorHandler",
                "EventSource",
                "HikariCredentialsProvider",
                "IllegalArgumentException",
                "Integer",
                "Long",
                "MapStore",
                "OutOfMemoryError",
                "Publisher",
                "SmartLifecycle",
                "TransactionSynchronization",
                "UnifiedProtocolEncoder");

        for (Path page : pages()) {
            if (page.startsWith(ROOT.resolve("docs/design"))) {
                assertThat(find(CLASS, page).filter(name -> !classes.contains(name) && !ofOthers.contains(name)))
                        .as("missing classes in %s", page)
                        .isEmpty();
            }
        }
        for (Path source : sources()) {
            if (source.endsWith("package-info.java")) {
                assertThat(find(CLASS_IN_JAVADOC, source))
                        .as("classes in %s", source)
                        .allMatch(name -> classes.contains(name) || ofOthers.contains(name));
            }
        }
    }

    @Test
    void quotedMessagesExist() throws IOException {
        StringBuilder shipped = new StringBuilder();
        for (Path source : sources()) {
            if (source.toString().matches(".*distributed-supervisor-.*src.main.*[.]java")) {
                shipped.append(JOINED_LITERALS.matcher(Files.readString(source)).replaceAll(""));
            }
        }
        List<String> quoted = find(QUOTATION, ROOT.resolve("docs/operations/troubleshooting.md"))
                .flatMap(message -> Stream.of(message.split(" … ")))
                .toList();

        assertThat(quoted).hasSizeGreaterThan(20).allMatch(shipped.toString()::contains);
    }

    @Test
    void onlyTheTableOfReleasesNamesCommits() throws IOException {
        for (Path page : pages()) {
            assertThat(Files.readAllLines(page))
                    .as("commits in %s", page)
                    .filteredOn(COMMIT.asPredicate())
                    .allMatch(line -> page.endsWith("upgrading.md") && line.matches("\\| [\\d.]+ \\| \\w+ \\|"));
        }
    }

    @Test
    void onlyThePagesAboutUpgradesNameEarlierReleases() throws IOException {
        String current = find(OWN_VERSION, ROOT.resolve("pom.xml")).findFirst().orElseThrow();
        List<String> earlier = find(RELEASE_IN_TABLE, ROOT.resolve("docs/operations/upgrading.md"))
                .filter(release -> !release.equals(current))
                .toList();
        assertThat(earlier).hasSizeGreaterThan(5);

        Pattern mention = mentionOf(earlier);
        List<String> found = new ArrayList<>();
        for (Path page : pages()) {
            if (Stream.of("CHANGELOG.md", "upgrading.md", "formats.md").noneMatch(page::endsWith)) {
                mention.matcher(Files.readString(page))
                        .results()
                        .forEach(match -> found.add(page + ": " + match.group()));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void tellsReleasesFromOtherNumbers() {
        Pattern mention = mentionOf(List.of("0.0.1", "0.7.0"));

        assertThat(List.of("nodes of 0.7.0.", "0.7.0-SNAPSHOT", "Release 0.7 or earlier", "before 0.0.1"))
                .allMatch(mention.asPredicate());
        assertThat(List.of("127.0.0.1", "10.7.0.3", "a pause of 0.7 s", "0.8.0-SNAPSHOT"))
                .noneMatch(mention.asPredicate());
    }

    /** Two digits alone may be a measured figure, so they count only after the word "release". */
    private static Pattern mentionOf(List<String> releases) {
        return Pattern.compile(releases.stream()
                .map(release -> "(?<![\\d.])" + Pattern.quote(release) + "(?![.]?\\d)|[Rr]elease\\s"
                        + Pattern.quote(release.substring(0, release.lastIndexOf('.'))) + "\\b")
                .collect(Collectors.joining("|")));
    }

    @Test
    void theIndexLeadsToEveryPage() throws IOException {
        Path readme = ROOT.resolve("README.md");
        Path index = ROOT.resolve("docs/README.md");
        List<Path> reached = new ArrayList<>(List.of(readme, index));
        find(LINK, index).map(index::resolveSibling).map(Path::normalize).forEach(reached::add);

        assertThat(find(LINK, readme)).contains("docs/README.md");
        assertThat(pages()).filteredOn(page -> !reached.contains(page)).isEmpty();
    }

    @Test
    void pagesThatCodeAndScriptsNameExist() throws IOException {
        List<Path> files = sources();
        for (String folder : List.of(".ci", ".github", "docs", "tests/models")) {
            try (Stream<Path> found = Files.walk(ROOT.resolve(folder))) {
                found.forEach(files::add);
            }
        }
        files.add(ROOT.resolve("pom.xml"));
        files.addAll(files.stream()
                .filter(file -> file.endsWith("src"))
                .map(file -> file.resolveSibling("pom.xml"))
                .toList());
        List<String> named = new ArrayList<>();
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1); // some files are binary
                PAGE.matcher(text).results().forEach(match -> named.add(match.group()));
            }
        }

        assertThat(named).hasSizeGreaterThan(40).allMatch(page -> Files.exists(ROOT.resolve(page)));
    }

    @Test
    void theReadmeAndTheGuideStayShort() throws IOException {
        assertThat(words("README.md")).isBetween(1L, 1_000L);
        assertThat(words("docs/guide")).isBetween(1L, 10_000L);
    }

    /** Counts the words of a page, or of all pages in a folder, as {@code wc -w} does. */
    private static long words(String path) throws IOException {
        long words = 0;
        for (Path page : pages()) {
            if (page.startsWith(ROOT.resolve(path))) {
                words += WORD.matcher(Files.readString(page)).results().count();
            }
        }
        return words;
    }

    private static List<String> deadLinks(Path page) throws IOException {
        List<String> dead = new ArrayList<>();
        for (String link : find(LINK, page).toList()) {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            if (!Files.exists(target) || (parts.length > 1 && !anchors(target).contains(parts[1]))) {
                dead.add(link);
            }
        }
        return dead;
    }

    /** The anchors that GitHub gives to the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return find(HEADING, page)
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** The first group of each match outside the code blocks. */
    private static Stream<String> find(Pattern pattern, Path page) throws IOException {
        String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.list(ROOT);
                Stream<Path> examples = Files.list(ROOT.resolve("examples"));
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            Stream<Path> ofModules =
                    Stream.of("benchmarks", "tests/multi-jvm-tests").map(module -> ROOT.resolve(module + "/README.md"));
            List<Path> pages = Stream.of(top, docs, examples.map(example -> example.resolve("README.md")), ofModules)
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
            assertThat(pages).contains(ROOT.resolve("README.md"));
            return pages;
        }
    }

    private static Set<String> classes() throws IOException {
        return sources().stream()
                .map(file -> file.getFileName().toString().replaceFirst("[.](java|kt)$", ""))
                .collect(Collectors.toSet());
    }
}
