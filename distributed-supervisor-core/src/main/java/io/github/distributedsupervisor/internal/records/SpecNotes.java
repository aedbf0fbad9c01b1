package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a record says about its spec, beyond the settings of the child.
 *
 * <p>The notes are stored among the names of the spec's exceptions, as texts that cannot name a class. Every release
 * reads these names and writes them back unchanged. So the notes need no new format, survive a visit to an older node,
 * and do not prevent a rollback.
 *
 * @param origin where the spec comes from
 * @param declaredPin the node in the declaration or template. The child's own pin differs after an operator's move
 * @param chosenShutdown whether the shutdown was set explicitly, although it equals the default
 * @param chosenIntensity the same for the restart limit, which then quarantines like any other
 * @param suspended whether the child must not start, because its declaration was removed
 * @param expireMillis how long the child must be idle before it is removed; 0 for never
 * @param owner the tenant that an entity belongs to, as {@code OwnerNote} writes it; null for none
 * @param backOff null unless the spec has its own
 */
public record SpecNotes(
        Origin origin,
        @Nullable NodePin declaredPin,
        boolean chosenShutdown,
        boolean chosenIntensity,
        boolean suspended,
        long expireMillis,
        @Nullable String owner,
        @Nullable RestartBackOff backOff) {

    public static final SpecNotes NONE = new SpecNotes(Origin.UNKNOWN, null, false, false, false, 0, null, null);

    private static final String MARK = ";";
    private static final String CHOSEN_SHUTDOWN = ";shutdown";
    private static final String CHOSEN_INTENSITY = ";intensity";
    private static final String SUSPENDED = ";suspended";
    private static final String PREFERRED = ";preferred=";
    private static final String REQUIRED = ";required=";
    private static final String EXPIRES = ";expires=";
    private static final String OWNER = ";tenant=";
    private static final String BACK_OFF = ";backoff=";

    /** Stored by name. */
    public enum Origin {
        /** An earlier release has started the child, or no declaration or template applied to its name. */
        UNKNOWN,
        /** A caller has given a spec that differs from the template for this name. */
        CALLER,
        TEMPLATE,
        DECLARATION;

        /** Whether the spec is part of the application, so that it can change with a deployment. */
        public boolean isDeployed() {
            return this == TEMPLATE || this == DECLARATION;
        }
    }

    /** @param intensity null if the application has set no restart limit */
    static SpecNotes of(ChildSpec spec, @Nullable RestartIntensity intensity) {
        return WireValues.shared(
                NONE,
                new SpecNotes(
                        Origin.UNKNOWN,
                        null,
                        spec.hasOwnShutdown() && isDefault(spec.shutdown()),
                        RestartIntensity.DEFAULT.equals(intensity),
                        false,
                        spec.expireAfter().map(Duration::toMillis).orElse(0L),
                        null,
                        spec.backOff().orElse(null)));
    }

    static boolean isDefault(Shutdown shutdown) {
        return shutdown.equals(Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT));
    }

    Collection<String> addTo(Set<String> answers) {
        if (equals(NONE)) {
            return answers;
        }
        List<String> texts = new ArrayList<>(newerAmong(answers));
        if (origin != Origin.UNKNOWN) {
            texts.add(MARK + origin.name());
        }
        if (declaredPin != null) {
            texts.add((declaredPin.required() ? REQUIRED : PREFERRED) + declaredPin.node());
        }
        if (chosenShutdown) {
            texts.add(CHOSEN_SHUTDOWN);
        }
        if (suspended) {
            texts.add(SUSPENDED);
        }
        return texts;
    }

    /** The answers with the notes that came after the first ones. A release that lacks a note takes it for an answer. */
    public Set<String> newerAmong(Set<String> answers) {
        if (expireMillis == 0 && !chosenIntensity && owner == null && backOff == null) {
            return answers;
        }
        Set<String> texts = new TreeSet<>(answers);
        if (expireMillis != 0) {
            texts.add(EXPIRES + expireMillis);
        }
        if (chosenIntensity) {
            texts.add(CHOSEN_INTENSITY);
        }
        if (owner != null) {
            texts.add(OWNER + owner);
        }
        if (backOff != null) {
            texts.add(BACK_OFF + backOff.initial().toMillis() + ","
                    + backOff.max().toMillis());
        }
        return texts;
    }

    /** Moves the notes out of the answers of a spec that was just read. */
    static StoredSpec separate(StoredSpec read) {
        if (read.answers().isEmpty()) {
            return read;
        }
        Set<String> answers = new HashSet<>(read.answers());
        Origin origin = Origin.UNKNOWN;
        for (Origin each : Origin.values()) {
            if (answers.remove(MARK + each.name())) {
                origin = each;
            }
        }
        NodePin pin = null;
        long expireMillis = 0;
        String owner = null;
        RestartBackOff backOff = null;
        for (String text : read.answers()) {
            if (text.startsWith(PREFERRED) || text.startsWith(REQUIRED)) {
                pin = new NodePin(text.substring(text.indexOf('=') + 1), text.startsWith(REQUIRED));
                answers.remove(text);
            } else if (text.startsWith(EXPIRES)) {
                expireMillis = Long.parseLong(text.substring(EXPIRES.length()));
                answers.remove(text);
            } else if (text.startsWith(OWNER)) {
                owner = text.substring(OWNER.length());
                answers.remove(text);
            } else if (text.startsWith(BACK_OFF)) {
                backOff = backOffIn(text);
                answers.remove(text);
            }
        }
        SpecNotes notes = new SpecNotes(
                origin,
                pin,
                answers.remove(CHOSEN_SHUTDOWN),
                answers.remove(CHOSEN_INTENSITY),
                answers.remove(SUSPENDED),
                expireMillis,
                owner,
                backOff);
        return read.with(Set.copyOf(answers), WireValues.shared(NONE, notes));
    }

    private static RestartBackOff backOffIn(String text) {
        int comma = text.indexOf(',');
        RestartBackOff usual = RestartBackOff.DEFAULT;
        return new RestartBackOff(
                Duration.ofMillis(Long.parseLong(text.substring(BACK_OFF.length(), comma))),
                usual.multiplier(),
                Duration.ofMillis(Long.parseLong(text.substring(comma + 1))),
                usual.jitter(),
                usual.resetAfter());
    }
}
