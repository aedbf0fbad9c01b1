package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.SupervisorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The renames of all files {@link #FILE} on the class path. A line is {@code old.Name=new.Name} for a class or a package.
 * For a class that cannot be annotated, {@code a.Class#old=new} renames a field, and {@code a.Class#old=} removes it.
 */
final class Renames {

    static final String FILE = "META-INF/distributed-supervisor/renamed-classes.properties";

    private static final String WORD =
            "\\p{javaJavaIdentifierStart}[\\p{javaJavaIdentifierPart}&&\\P{javaIdentifierIgnorable}]*";
    private static final String NAME = WORD + "(\\." + WORD + ")*";
    private static final Pattern LINE = Pattern.compile(NAME + "(=" + NAME + "|#" + WORD + "=(" + WORD + ")?)");
    private static final Pattern ANY_NAME = Pattern.compile(NAME);
    private static final Pattern OUTER_CLASS = Pattern.compile("(^|\\.)\\p{Lu}");

    /** What is left of other encodings: bytes that could not be decoded, and the zeros of UTF-16. */
    private static final Pattern NOT_UTF_8 = Pattern.compile("[\\x{FFFD}\\x00]");

    /** Ends the search for a package that was moved into itself. */
    private static final int MOST_NAMES = 64;

    private final ClassLoader loader;

    /** The keys have dots also before nested classes. Of several lines for a name, the last comes first. */
    private final Map<String, List<String>> lines = new HashMap<>();

    Renames(ClassLoader loader) {
        this.loader = loader;
        try {
            for (URL file : Collections.list(loader.getResources(FILE))) {
                read(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + FILE, e);
        }
    }

    /** Throws an exception that names each malformed line. */
    private void read(URL file) throws IOException {
        List<String> malformed = new ArrayList<>();
        Properties parser = new Properties() {
            @Override
            public synchronized @Nullable Object put(Object key, Object value) {
                if (!add(key.toString(), value.toString())) {
                    malformed.add(key + "=" + value);
                }
                return null;
            }
        };
        try (InputStream in = file.openStream()) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            // files that were joined have byte order marks in the middle too
            parser.load(new StringReader(text.replace('\uFEFF', '\n')));
        } catch (IllegalArgumentException e) {
            throw new SupervisorException(file + " has a malformed Unicode escape; write it with four hex digits", e);
        }
        if (malformed.stream().anyMatch(NOT_UTF_8.asPredicate())) {
            throw new SupervisorException(file + " is not in UTF-8; save it in that encoding");
        }
        if (!malformed.isEmpty()) {
            throw new SupervisorException("the lines " + malformed + " of " + file
                    + " are malformed; write each rename on a line of its own, as com.shop.Old=com.shop.New");
        }
    }

    /** Returns false for a malformed line. */
    private boolean add(String key, String value) {
        String old = key.replaceFirst("\\.\\*$", "");
        String today = value.replaceFirst("(^|\\s)(#|//).*", "").strip().replaceFirst("\\.\\*$", "");
        boolean wellFormed = LINE.matcher(old + "=" + today).matches();
        if (wellFormed) {
            lines.computeIfAbsent(old.replace('$', '.'), name -> new ArrayList<>())
                    .add(0, today);
        }
        return wellFormed;
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /**
     * Follows the renames of a class or array class to the first class that exists. A class that is still there keeps its
     * name if they lead to none, as when only a part of its package has moved.
     */
    String nameOfToday(String saved) {
        if (saved.startsWith("[") && saved.endsWith(";")) {
            int from = saved.indexOf('L') + 1;
            return saved.substring(0, from) + nameOfToday(saved.substring(from, saved.length() - 1)) + ";";
        }
        List<String> names = successorsOf(saved);
        for (int i = 0; i < names.size() && i < MOST_NAMES; i++) {
            String found = existing(names.get(i));
            if (found != null) {
                return found;
            }
            List<String> next = successorsOf(names.get(i));
            next.removeAll(names);
            names.addAll(next);
        }
        return names.isEmpty() || existing(saved) != null ? saved : names.get(0);
    }

    /** Whether the class with this name is gone, and has a successor. */
    boolean isFormer(String name) {
        String element = name.replaceAll("^\\[+L|;$", "");
        String today = nameOfToday(element);
        return !today.equals(element) && existing(element) == null && existing(today) != null;
    }

    /** Renames the classes in the text of a generic type. */
    String typeOfToday(String saved) {
        return isEmpty()
                ? saved
                : ANY_NAME.matcher(saved).replaceAll(name -> Matcher.quoteReplacement(nameOfToday(name.group())));
    }

    /** The new name of a field; empty when it is removed, and null when no line names it. */
    @Nullable
    String fieldOfToday(Class<?> type, String field) {
        List<String> today = lines.get((type.getName() + "#" + field).replace('$', '.'));
        return today == null ? null : today.get(0);
    }

    /** Follows the lines backwards. */
    List<String> formerNamesOf(String className) {
        List<String> names = new ArrayList<>(List.of(className.replace('$', '.')));
        for (int i = 0; i < names.size() && i < MOST_NAMES; i++) {
            String name = names.get(i);
            lines.forEach((old, successors) -> successors.stream()
                    .filter(today -> !old.contains("#") && (name + ".").startsWith(today.replace('$', '.') + "."))
                    .map(today -> old + name.substring(today.length()))
                    .filter(former -> !names.contains(former))
                    .forEach(names::add));
        }
        return names.stream().skip(1).map(Renames::binaryNameOf).toList();
    }

    /** The class is gone, so only the capital letter of an outer class tells it from a package. */
    private static String binaryNameOf(String dotted) {
        Matcher outer = OUTER_CLASS.matcher(dotted);
        return outer.find()
                ? dotted.substring(0, outer.end())
                        + dotted.substring(outer.end()).replace('.', '$')
                : dotted;
    }

    List<String> formerNamesOf(Class<?> type, String field) {
        String prefix = type.getName().replace('$', '.') + "#";
        return lines.entrySet().stream()
                .filter(line ->
                        line.getKey().startsWith(prefix) && line.getValue().contains(field))
                .map(line -> line.getKey().substring(prefix.length()))
                .toList();
    }

    /** A package or an outer class renames all that it contains. The line with the longest name comes first. */
    private List<String> successorsOf(String name) {
        List<String> successors = new ArrayList<>();
        String dotted = name.replace('$', '.');
        for (int end = name.length(); end > 0 && !isEmpty(); end = dotted.lastIndexOf('.', end - 1)) {
            for (String today : lines.getOrDefault(dotted.substring(0, end), List.of())) {
                successors.add(today + name.substring(end));
            }
        }
        return successors;
    }

    /** The binary name of a class that may be written as in source code; null when there is no such class. */
    private @Nullable String existing(String name) {
        if (loader.getResource(name.replace('.', '/') + ".class") != null) {
            return name;
        }
        int dot = name.lastIndexOf('.');
        return dot < 0 ? null : existing(name.substring(0, dot) + "$" + name.substring(dot + 1));
    }
}
