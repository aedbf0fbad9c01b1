package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildOrderTest {

    private final SupervisorOperations operations = mock(SupervisorOperations.class);

    /** Creates children whose numbers of restarts are 0 to 9, again and again. */
    private void children(int count) {
        children(count, 0);
    }

    private void children(int count, int shift) {
        List<ChildInfo> all = IntStream.range(0, count)
                .mapToObj(i -> new ChildInfo(
                        "c%04d".formatted(i),
                        "t",
                        ChildStatus.RUNNING,
                        null,
                        1,
                        (i + shift) % 10,
                        Restart.PERMANENT,
                        null,
                        List.of()))
                .toList();
        doAnswer(call -> {
                    ChildQuery query = call.getArgument(0);
                    int begin = query.after() == null ? 0 : Integer.parseInt(query.after());
                    int end = Math.min(begin + query.limit(), count);
                    return new ChildPage(all.subList(begin, end), end < count ? "" + end : null, count, List.of());
                })
                .when(operations)
                .children(any());
    }

    private List<String> pages(String sort, int limit) {
        List<String> names = new ArrayList<>();
        String after = null;
        do {
            ChildOrder.Sorted found = ChildOrder.of(sort)
                    .find(operations, ChildQuery.ALL.limit(limit).after(after));
            assertThat(found.order()).isEqualTo(sort);
            found.page().items().forEach(child -> names.add(child.name()));
            after = found.page().after();
        } while (after != null);
        return names;
    }

    @Test
    void pagesFollowTheOrder() {
        children(25);

        assertThat(pages("-restarts", 4))
                .hasSize(25)
                .startsWith("c0009", "c0019", "c0008")
                .endsWith("c0010", "c0020");
        assertThat(pages("-name", 10)).hasSize(25).startsWith("c0024").endsWith("c0000");
        assertThat(pages("name", 10)).hasSize(25).startsWith("c0000").endsWith("c0024");
    }

    @ParameterizedTest
    @CsvSource({"1000, 0", "990, 5", "1010, -5"})
    void eachChildComesOnceAlthoughItsPlaceAndTheTotalChange(int first, int growth) {
        List<String> names = new ArrayList<>();
        String after = null;
        int page = 0;
        do {
            children(first + Math.min(page, 4) * growth, page++);
            ChildPage found = ChildOrder.of("-restarts")
                    .find(operations, ChildQuery.ALL.after(after))
                    .page();
            found.items().forEach(child -> names.add(child.name()));
            after = found.after();
            assertThat(String.valueOf(after)).hasSizeLessThan(3_000);
        } while (after != null);

        assertThat(names)
                .doesNotHaveDuplicates()
                .containsAll(IntStream.range(0, Math.min(first, first + 4 * growth))
                        .mapToObj("c%04d"::formatted)
                        .toList());
    }

    @Test
    void tooManyChildrenAreOrderedByName() {
        children(1_001);

        ChildOrder.Sorted found = ChildOrder.of("-restarts").find(operations, ChildQuery.ALL);

        assertThat(found.order()).isEqualTo("name");
        assertThat(found.page().items()).first().extracting(ChildInfo::name).isEqualTo("c0000");
        assertThat(found.page().total()).isEqualTo(1_001);
    }

    @Test
    void refusesUnknownOrderOrPage() {
        children(3);

        assertThatIllegalArgumentException().isThrownBy(() -> ChildOrder.of("mood"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ChildOrder.of("type").find(operations, ChildQuery.ALL.after("@x")));
    }
}
