package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.Layout.Member;
import io.github.distributedsupervisor.internal.codec.Shape.Slot;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The {@link Shape} in which an object is written back with the saved fields that its class lacks. It equals the saved
 * shape where it can, so that an unchanged state has the bytes from which it was read. Any thread.
 */
final class KeptShape {

    private static final Logger LOG = LogText.logger(KeptShape.class);

    /**
     * A field, and where its value comes from.
     *
     * @param member null when the class lacks the field
     * @param saved its position in the saved shape; -1 when it has none
     */
    record Source(Slot slot, @Nullable Member member, int saved) {}

    final Layout layout;
    final List<Source> sources;
    /** Interned, because the writer finds a name by its identity. */
    final String text;

    private final AtomicBoolean reported = new AtomicBoolean();

    private KeptShape(Layout layout, List<Source> sources, List<String> removed) {
        this.layout = layout;
        this.sources = sources;
        this.text = new Shape(
                        layout.type.getName(),
                        removed,
                        sources.stream().map(Source::slot).toList())
                .text()
                .intern();
    }

    /** Null when the class lacks no saved field, or when its objects cannot keep one. */
    static @Nullable KeptShape of(Mapping mapping) {
        Layout layout = mapping.layout;
        // several saved objects can become the same one
        boolean canonical = layout.singleton != null
                || layout.readResolve != null
                || layout.constants.containsKey(Layout.SINGLETON);
        if (canonical || layout.serializesItself || mapping.problem != null) {
            return null;
        }
        List<Source> sources = sourcesOf(mapping);
        List<String> names =
                sources.stream().map(source -> source.slot().name()).distinct().toList();
        if (names.size() < sources.size() || sources.stream().allMatch(source -> source.member() != null)) {
            return null;
        }
        Set<String> removed = new LinkedHashSet<>(mapping.saved.removed());
        removed.addAll(layout.shape.removed());
        names.forEach(removed::remove);
        return new KeptShape(layout, sources, List.copyOf(removed));
    }

    private static List<Source> sourcesOf(Mapping mapping) {
        List<Source> sources = new ArrayList<>();
        for (int i = 0; i < mapping.targets.length; i++) {
            Slot saved = mapping.saved.slots().get(i);
            Member member = mapping.targets[i];
            if (member != null) {
                sources.add(new Source(withNewerName(saved, member.slot()), member, i));
            } else if (mapping.losses[i] != null) {
                sources.add(new Source(saved, null, i));
            }
        }
        mapping.added.forEach(member -> sources.add(new Source(member.slot(), member, -1)));
        sources.sort(Comparator.comparing(Source::slot, Slot.ORDER));
        return List.copyOf(sources);
    }

    /** The version that has renamed a field may have given its former name to a new one. */
    private static Slot withNewerName(Slot saved, Slot today) {
        boolean savedIsNewer =
                saved.name().equals(today.name()) || saved.formerNames().contains(today.name());
        return savedIsNewer ? new Slot(saved.name(), today.sort(), today.type(), saved.formerNames()) : today;
    }

    /** Begins each text about these fields. */
    String subject() {
        return layout.type.getName() + " was saved with " + String.join(" and ", quotedNames("'"))
                + ", which it does not have on this node";
    }

    /** The annotation that lets these fields go. */
    String removal() {
        List<String> names = quotedNames("\"");
        return "@RemovedFields(" + (names.size() == 1 ? names.get(0) : "{" + String.join(", ", names) + "}") + ")";
    }

    private List<String> quotedNames(String quote) {
        return sources.stream()
                .filter(source -> source.member() == null)
                .map(source -> quote + source.slot().name() + quote)
                .toList();
    }

    void reportOnce() {
        if (!reported.getAndSet(true)) {
            LOG.warn(
                    "{}. The saved values are kept for a version that knows them. To erase them, put {} on the class",
                    subject(),
                    removal());
        }
    }
}
