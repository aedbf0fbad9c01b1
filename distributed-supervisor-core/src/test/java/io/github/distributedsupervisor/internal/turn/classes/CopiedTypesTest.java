package io.github.distributedsupervisor.internal.turn.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Stateful;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedTypesTest {

    record Line() {}

    record Id<T>(long value, Class<T> type) {}

    record Box<T>(T content) {}

    sealed interface Change {}

    record Added(Line line) implements Change {}

    static class Lines extends ArrayList<Line> {}

    interface Grouping<T> {

        void nested(Optional<T> value);

        void wildcard(Map<String, ? extends T> values);

        void array(T[] values);

        void inField(Box<Box<T>> box);

        void inherited(Lines lines);

        void sealed(Change change);

        <L extends Line> void bounded(L line);

        void token(Class<Line> type);

        void phantom(Id<Line> id);

        <C extends Comparable<C>> void recursive(C value, int times);
    }

    interface Orders extends Grouping<Set<Line>> {}

    static class Shelf {
        final List<String> books;
        final transient Map<String, Integer> counts = new HashMap<>();

        Shelf(List<String> books) {
            this.books = books;
        }
    }

    static class PlainShelf extends Shelf {
        PlainShelf() {
            super(new ArrayList<>());
        }
    }

    interface Keeping<T> extends Stateful<Map<String, List<T>>> {}

    interface Library extends Keeping<Shelf> {}

    interface PlainLibrary extends Keeping<PlainShelf> {}

    private static List<Class<?>> partsOf(String name) {
        return Stream.of(Orders.class.getMethods())
                .filter(method -> method.getName().equals(name))
                .flatMap(method -> TypeParts.of(Orders.class, method.getGenericParameterTypes()).stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nested", "wildcard", "array", "inField", "inherited", "sealed", "bounded"})
    void partsAreFoundAtAnyDepth(String method) {
        assertThat(partsOf(method)).contains(Line.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "phantom", "recursive"})
    void aTypeArgumentWithoutObjectsIsNoPart(String method) {
        assertThat(partsOf(method)).doesNotContain(Line.class);
    }

    @Test
    void aFinalTransientFieldNeedsAConstructorThatSetsItAgain() {
        assertThatThrownBy(() -> ChildRules.require(Library.class, true))
                .hasMessageContainingAll("Shelf.counts", "constructor without parameters");
        assertThat(ChildRules.slipsOf(PlainLibrary.class, true)).isEmpty();
    }
}
