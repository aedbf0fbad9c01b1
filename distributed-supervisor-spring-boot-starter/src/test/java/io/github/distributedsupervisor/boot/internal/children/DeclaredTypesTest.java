package io.github.distributedsupervisor.boot.internal.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeclaredTypesTest {

    record Line() {}

    interface Grouping<T> extends Stateful<Map<String, List<T>>> {

        void nested(Optional<T> value);

        void wildcard(List<? extends T> values);

        void array(T[] values);

        void token(Class<Line> type);

        <C extends Comparable<C>> void recursive(C value, int times);
    }

    interface Orders extends Grouping<Set<Line>> {}

    @Test
    void stateHasTheArgumentsOfAllLevels() {
        assertThat(DeclaredTypes.ofState(Orders.class))
                .containsOnly(Map.class, String.class, List.class, Set.class, Line.class);
        assertThat(DeclaredTypes.ofState(Child.class)).isEmpty();
    }

    @Test
    void parametersHaveTheArgumentsOfAVariable() {
        assertThat(parametersOf("nested")).containsOnly(Optional.class, Set.class, Line.class);
        assertThat(parametersOf("wildcard")).containsOnly(List.class, Set.class, Line.class);
        assertThat(parametersOf("array")).containsOnly(Set.class, Line.class);
    }

    @Test
    void classTokenCarriesNoData() {
        assertThat(parametersOf("token")).isEmpty();
    }

    @Test
    void recursiveBoundEnds() {
        assertThat(parametersOf("recursive")).containsOnly(Comparable.class, int.class);
    }

    private static Type[] parametersOf(String name) {
        return Stream.of(Orders.class.getMethods())
                .filter(method -> method.getName().equals(name))
                .map(method -> DeclaredTypes.ofParameters(method, Orders.class))
                .findFirst()
                .orElseThrow();
    }
}
