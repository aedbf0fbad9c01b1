package io.github.distributedsupervisor.boot.internal.setup;

import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Knows the names of the {@link SupervisorProperties}, and recognizes them however their words are separated. */
public final class PropertyNames {

    public static final String PREFIX = "distributed-supervisor";
    public static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of(PREFIX);

    private static final String LETTERS_OF_PREFIX = "distributedsupervisor";

    private PropertyNames() {}

    /**
     * Returns the words after the prefix in the name of a property or of an environment variable, in lower case. Returns
     * nothing for those of other libraries.
     */
    public static Optional<List<String>> split(String name) {
        List<String> words = Stream.of(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        for (int end = 1; end <= 2 && end < words.size(); end++) {
            if (String.join("", words.subList(0, end)).equals(LETTERS_OF_PREFIX)) {
                return Optional.of(words.subList(end, words.size()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the property that consists of these words.
     *
     * @param supervisors the known names of further supervisors; any other name must be one word
     */
    public static Optional<String> of(List<String> words, Set<String> supervisors) {
        return below(PREFIX, SupervisorProperties.class, words, supervisors);
    }

    private static Optional<String> below(String name, Type type, List<String> words, Set<String> supervisors) {
        Map<String, Type> parts = partsOf(type);
        if (type instanceof ParameterizedType several && !words.isEmpty()) {
            Type[] arguments = several.getActualTypeArguments();
            Type element = arguments[arguments.length - 1];
            if (several.getRawType() == List.class) {
                return words.get(0).matches("[0-9]+")
                        ? below(name + "[" + words.get(0) + "]", element, words.subList(1, words.size()), supervisors)
                        : Optional.empty();
            }
            supervisors.forEach(known -> parts.put(known, element));
            parts.putIfAbsent(words.get(0), element);
        }
        if (words.isEmpty()) {
            return parts.isEmpty() ? Optional.of(name) : Optional.empty();
        }
        for (Map.Entry<String, Type> part : parts.entrySet()) {
            for (int count = 1; count <= words.size(); count++) {
                if (String.join("", words.subList(0, count))
                        .equals(part.getKey().replace("-", ""))) {
                    List<String> rest = words.subList(count, words.size());
                    Optional<String> found = below(name + "." + part.getKey(), part.getValue(), rest, supervisors);
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the property that is most similar to these words, if one is similar enough. */
    public static Optional<String> nearest(List<String> words) {
        List<String> names = new ArrayList<>();
        addNames("", SupervisorProperties.class, names);
        return of(words, Set.of())
                .or(() -> NearestName.find(String.join("-", words), names).map(name -> PREFIX + "." + name));
    }

    private static void addNames(String above, Type type, List<String> names) {
        partsOf(type).forEach((part, below) -> {
            if (partsOf(below).isEmpty()) {
                names.add(above + part);
            } else {
                addNames(above + part + ".", below, names);
            }
        });
    }

    /** Returns the types of the properties of a record, by their names. Returns none for any other type. */
    public static Map<String, Type> partsOf(Type type) {
        Map<String, Type> parts = new LinkedHashMap<>();
        if (type instanceof Class<?> record && record.isRecord()) {
            Constructor<?> constructor = BeanUtils.getResolvableConstructor(record);
            for (Parameter parameter : constructor.getParameters()) {
                Name name = parameter.getAnnotation(Name.class);
                parts.put(
                        name == null ? DataObjectPropertyName.toDashedForm(parameter.getName()) : name.value(),
                        parameter.getParameterizedType());
            }
        }
        return parts;
    }
}
