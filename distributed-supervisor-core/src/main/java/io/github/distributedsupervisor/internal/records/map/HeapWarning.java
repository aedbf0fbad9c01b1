package io.github.distributedsupervisor.internal.records.map;

import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Optional;
import org.slf4j.Logger;

/** Warns before the records in the map fill the heap. */
final class HeapWarning {

    private static final Logger LOG = LogText.logger(HeapWarning.class);

    private static final int FIRST_PERCENT = 25;
    private static final int STEP_PERCENT = 10;

    /** What the coordinator and the catalog keep for each name. */
    private static final int NAME_BYTES = 300;

    private final long heapBytes;
    private long nextPercent = FIRST_PERCENT;

    HeapWarning(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    void check(Registry map) {
        try {
            about(map.heapBytes(NAME_BYTES)).ifPresent(text -> LOG.warn("{}", text));
        } catch (RuntimeException e) {
            LOG.debug("cannot measure the records", e);
        }
    }

    /** The warning, once for each further share of the heap. */
    synchronized Optional<String> about(long bytes) {
        long percent = 100 * bytes / heapBytes;
        if (percent < nextPercent) {
            return Optional.empty();
        }
        nextPercent = percent + STEP_PERCENT;
        return Optional.of("the records of the children, asleep or not, take " + percent + " % of this node's heap of "
                + (heapBytes >> 20)
                + " MB. If they fill it, the node fails. Use the database set-up,"
                + " so that sleeping children take no memory; or terminate children, or raise the heap");
    }
}
