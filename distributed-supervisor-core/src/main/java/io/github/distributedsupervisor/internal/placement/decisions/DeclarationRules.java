package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.records.SpecNotes.Origin;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.operations.SpecDifference;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the declarations of all nodes mean for an existing child. A child is changed or stopped only if no node
 * contradicts, so the nodes of two versions never take turns.
 *
 * @param nodes the declarations of the nodes that have answered
 * @param complete whether all nodes have answered
 * @param sameArguments tells whether different bytes stand for the same arguments, as those of a set can
 */
public record DeclarationRules(List<Declarations> nodes, boolean complete, BiPredicate<byte[], byte[]> sameArguments) {

    /** Children of these types have always been declared, also by releases that did not note it. */
    private static final String JOB = "once-per-cluster:";

    private static final String UPDATE = "call supervisor.update(spec), or send the action 'update' to the endpoint";
    private static final String LATE_RUN =
            "When it is declared or switched on again, it runs at once if it has missed a run. ";
    private static final String FIXED_NAME =
            ". If the job was renamed, give it a fixed name, so that it never runs under two: @OncePerCluster(\"%s\")";

    /**
     * What to do about a child.
     *
     * @param change the spec to give it; null to leave it
     * @param finding what remains to be told to people; null for nothing
     */
    public record Verdict(
            @Nullable StoredSpec change, @Nullable SpecDifference finding) {
        public static final Verdict NOTHING = new Verdict(null, null);
    }

    /** Whether one node is content with a child. Quick, and does not decode the arguments. */
    public static boolean matches(StoredSpec current, Declarations node) {
        StoredSpec wanted = node.of(current.name());
        if (wanted == null || wanted.notes().origin() == Origin.TEMPLATE) {
            if (wasDeclared(current)) {
                return false;
            }
            if (wanted == null || !followsTemplate(current, wanted)) {
                return true;
            }
        }
        return !current.notes().suspended()
                && !lacksOrigin(current, wanted)
                && SpecChanges.differences(current, wanted).isEmpty();
    }

    private static boolean wasDeclared(StoredSpec spec) {
        return spec.notes().origin() == Origin.DECLARATION || spec.type().startsWith(JOB);
    }

    private static boolean followsTemplate(StoredSpec current, StoredSpec template) {
        return current.notes().origin() != Origin.CALLER && current.type().equals(template.type());
    }

    private static boolean lacksOrigin(StoredSpec current, StoredSpec wanted) {
        return current.notes().origin() != wanted.notes().origin();
    }

    public Verdict about(StoredSpec current) {
        List<StoredSpec> declared = wanted(current, node -> node.children().get(current.name()));
        if (!declared.isEmpty()) {
            return aboutWanted(current, declared);
        }
        if (wasDeclared(current)) {
            return aboutRemoved(current);
        }
        List<StoredSpec> templates = wanted(current, node -> node.of(current.name()));
        return templates.isEmpty() || !followsTemplate(current, templates.get(0))
                ? Verdict.NOTHING
                : aboutWanted(current, templates);
    }

    private List<StoredSpec> wanted(StoredSpec current, Function<Declarations, @Nullable StoredSpec> ofNode) {
        return nodes.stream()
                .map(ofNode)
                .filter(Objects::nonNull)
                .map(spec -> likened(spec, current))
                .toList();
    }

    /** Gives a spec the bytes of another one's arguments, if they are the same arguments. */
    public StoredSpec likened(StoredSpec spec, StoredSpec model) {
        boolean otherBytes = !Arrays.equals(spec.arguments(), model.arguments());
        return otherBytes && sameArguments.test(spec.arguments(), model.arguments())
                ? spec.withArguments(model.arguments())
                : spec;
    }

    private Verdict aboutWanted(StoredSpec current, List<StoredSpec> all) {
        StoredSpec wanted = all.stream()
                .filter(each -> !SpecChanges.differences(current, each).isEmpty())
                .findFirst()
                .orElse(null);
        if (wanted == null) {
            return new Verdict(noted(current, all.get(0)), null);
        }
        boolean template = wanted.notes().origin() == Origin.TEMPLATE;
        String advice;
        if (template && current.notes().origin() == Origin.UNKNOWN && SpecChanges.needsStop(current, wanted)) {
            advice = "Its args may be its own. To keep or replace them, " + UPDATE;
        } else if (!agreeOn(wanted)) {
            advice = "It is updated once all nodes declare the same. Finish the deployment, or " + UPDATE;
        } else {
            return new Verdict(wanted, null);
        }
        String difference = "differs from its " + (template ? "template: " : "declaration: ")
                + String.join("; ", SpecChanges.differences(current, wanted));
        return new Verdict(
                template ? null : noted(current, wanted), new SpecDifference(current.name(), difference, advice));
    }

    /** Keeps the settings, but notes their origin and ends a suspension. Null when neither is needed. */
    private @Nullable StoredSpec noted(StoredSpec current, StoredSpec wanted) {
        if (complete && lacksOrigin(current, wanted)) {
            return current.with(new SpecNotes(
                    wanted.notes().origin(),
                    SpecChanges.comparedPin(current, wanted),
                    wanted.notes().chosenShutdown(),
                    current.notes().chosenIntensity(),
                    false,
                    current.notes().expireMillis(),
                    current.notes().owner(),
                    current.notes().backOff()));
        }
        return current.notes().suspended() ? current.suspended(false) : null;
    }

    /** A node that has neither the name nor the type belongs to another application, and has no say. */
    private boolean agreeOn(StoredSpec wanted) {
        return complete
                && nodes.stream().allMatch(node -> {
                    StoredSpec its = node.of(wanted.name());
                    return its == null
                            ? !node.types().contains(wanted.type())
                            : SpecChanges.differences(wanted, likened(its, wanted))
                                    .isEmpty();
                });
    }

    private Verdict aboutRemoved(StoredSpec current) {
        boolean job = current.type().startsWith(JOB);
        String ways = "Terminate it to delete it with its state"
                + (job
                        ? FIXED_NAME.formatted(current.name())
                        : ", or call supervisor.update(spec) to run it without a declaration");
        if (current.notes().suspended()) {
            return new Verdict(
                    null,
                    new SpecDifference(
                            current.name(),
                            "is no longer declared, and was stopped",
                            (job ? LATE_RUN : "It continues with its state when it is declared again. ") + ways));
        }
        if (!complete || nodes.isEmpty()) {
            return Verdict.NOTHING; // the node that has not answered may declare it
        }
        return new Verdict(current.suspended(true), null);
    }
}
