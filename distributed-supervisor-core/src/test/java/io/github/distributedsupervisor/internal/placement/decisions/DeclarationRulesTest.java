package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.placement.decisions.DeclarationRules.Verdict;
import io.github.distributedsupervisor.internal.records.SpecFormat;
import io.github.distributedsupervisor.internal.records.SpecNotes.Origin;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeclarationRulesTest {

    private static final ChildSpec PLAIN = ChildSpec.of("room");
    private static final List<ChildSpec> VARIANTS = List.of(
            PLAIN,
            PLAIN.args(1),
            ChildSpec.of("hall"),
            PLAIN.restart(Restart.TRANSIENT),
            PLAIN.shutdown(Shutdown.infinity()),
            PLAIN.shutdown(Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT)),
            PLAIN.intensity(1, Duration.ofSeconds(1)),
            PLAIN.intensity(10, Duration.ofMinutes(10)),
            PLAIN.preferredNode("a=b"),
            PLAIN.requiredNode("a=b"),
            PLAIN.passivateAfter(Duration.ofSeconds(1)),
            PLAIN.answers(IllegalStateException.class),
            PLAIN.schedule("daily", Schedule.every(Duration.ofDays(1))));

    private static StoredSpec stored(ChildSpec spec, Origin origin) {
        return StoredSpec.of(spec, "room:1", new byte[spec.arguments().size()], null)
                .from(origin);
    }

    private static Declarations node(ChildSpec... declared) {
        return new Declarations(
                declared.length == 0 ? Map.of() : Map.of("room:1", stored(declared[0], Origin.DECLARATION)),
                Map.of(),
                Set.of("room", "hall"));
    }

    private static Verdict verdict(StoredSpec current, Declarations... nodes) {
        return new DeclarationRules(List.of(nodes), true, Arrays::equals).about(current);
    }

    /** Release 0.6.0 does not know the note, so it keeps it among the answers, and must find the same fingerprint. */
    @Test
    void aChosenLimitWithTheDefaultValuesSurvivesAVisitToTheLastRelease() throws IOException {
        StoredSpec chosen = stored(PLAIN.intensity(10, Duration.ofMinutes(10)), Origin.DECLARATION);
        StoredSpec plain = stored(PLAIN, Origin.DECLARATION);
        StoredSpec there = new StoredSpec(
                plain.type(),
                plain.name(),
                plain.arguments(),
                plain.restart(),
                plain.shutdown(),
                plain.intensity(),
                null,
                0,
                Set.of(";intensity"),
                List.of(),
                false,
                plain.notes());

        assertThat(SpecChanges.fingerprint(there)).isEqualTo(SpecChanges.fingerprint(chosen));
        assertThat(written(there).hasOwnIntensity()).isTrue();
        assertThat(written(there).answers()).isEmpty();
        assertThat(written(plain).hasOwnIntensity()).isFalse();
        assertThat(SpecChanges.differences(plain, chosen))
                .containsExactly("it has intensity by default instead of 10 in PT10M");
    }

    private static StoredSpec written(StoredSpec spec) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SpecFormat.write(spec, new DataOutputStream(bytes));
        return SpecFormat.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    }

    @Test
    void eachChangeWaitsForAllNodesAndIsThenAppliedInOneStep() throws IOException {
        for (ChildSpec old : VARIANTS) {
            for (ChildSpec next : VARIANTS) {
                StoredSpec current = written(stored(old, Origin.DECLARATION));
                assertThat(DeclarationRules.matches(current, node(next))).isEqualTo(old == next);
                assertThat(verdict(current, node(next), node(old)).change()).isNull();
                assertThat(verdict(current, node(old), node(next)).change()).isNull();
                assertThat(verdict(current, node(next), node()).change()).isNull();
                if (old != next) {
                    StoredSpec updated = SpecChanges.merge(
                            current, verdict(current, node(next), node(next)).change(), 1);
                    assertThat(verdict(written(updated), node(next))).isEqualTo(Verdict.NOTHING);
                    assertThat(SpecChanges.fingerprint(written(updated)))
                            .isEqualTo(SpecChanges.fingerprint(updated))
                            .isNotEqualTo(SpecChanges.fingerprint(current));
                }
            }
        }
    }

    @Test
    void nodeThatIsSilentPreventsChanges() {
        StoredSpec current = stored(PLAIN, Origin.DECLARATION);
        for (Declarations node : List.of(node(), node(PLAIN.args(1)))) {
            assertThat(verdict(current, node).change()).isNotNull();
            assertThat(new DeclarationRules(List.of(node), false, Arrays::equals)
                            .about(current)
                            .change())
                    .isNull();
        }
    }

    @Test
    void moveOfAnOperatorLastsUntilAnotherNodeIsDeclared() {
        NodePin chosen = new NodePin("chosen", false);
        StoredSpec moved = stored(PLAIN, Origin.DECLARATION).pinned(chosen);

        assertThat(verdict(moved, node(PLAIN))).isEqualTo(Verdict.NOTHING);
        assertThat(SpecChanges.merge(moved, stored(PLAIN.args(1), Origin.DECLARATION), 1)
                        .pin())
                .isEqualTo(chosen);
        assertThat(SpecChanges.merge(moved, stored(PLAIN.preferredNode("b"), Origin.DECLARATION), 1)
                        .pin()
                        .node())
                .isEqualTo("b");
    }

    @Test
    void childOfAnEarlierReleaseIsStoppedOnlyAfterItWasSeenDeclared() throws IOException {
        StoredSpec earlier = stored(PLAIN, Origin.UNKNOWN);
        assertThat(verdict(earlier, node())).isEqualTo(Verdict.NOTHING);

        StoredSpec noted = written(verdict(earlier, node(PLAIN)).change());
        assertThat(written(verdict(noted, node()).change()).notes().suspended()).isTrue();
    }

    @Test
    void templateDoesNotReplaceArgumentsOfUnknownOrigin() {
        Declarations node = new Declarations(
                Map.of(),
                Map.of("room", stored(PLAIN.passivateAfter(Duration.ofSeconds(1)), Origin.TEMPLATE)),
                Set.of("room"));

        assertThat(verdict(stored(PLAIN, Origin.UNKNOWN), node).change().passivateMillis())
                .isEqualTo(1_000);
        Verdict other = verdict(stored(PLAIN.args(1), Origin.UNKNOWN), node);
        assertThat(other.change()).isNull();
        assertThat(other.finding().advice()).contains("may be its own");
    }
}
