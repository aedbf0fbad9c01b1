package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A durable counter that starts on demand and soon sleeps again. */
@Durable
class Tally implements Child, Stateful<byte[]> {

    static final String ADD = "add";
    static final String READ = "read";

    /** Gives it a large state and a distant reminder, which both follow from its name. */
    static final String FILL = "fill";

    /** Is answered with 1 if it has that state and that reminder. */
    static final String CHECK = "check";

    /** Sets a reminder that sets itself again. */
    static final String RING = "ring";

    /** The group that never sleeps, because it has a timer. */
    static final String AWAKE = "awake";

    /** The group whose calls are recorded. */
    static final String BUSY = "busy";

    /** The system property that gives it {@code fastFailover}. A release without that attribute ignores it. */
    static final String FAST_FAILOVER = "witness.tallies.fast-failover";

    private static final Instant DISTANT = Instant.parse("2100-01-01T00:00:00Z");
    private static final int FILLING_BYTES = 3_000;

    /** Long enough for the record to leave the memory between two reminders. */
    private static final Duration BETWEEN_RINGS = Duration.ofSeconds(30);

    private final TallyLog log;
    private ChildContext context;
    private long count;
    private byte[] filling = {};

    private Tally(TallyLog log) {
        this.log = log;
    }

    @Durable(fastFailover = true)
    private static final class Fast extends Tally {
        Fast(TallyLog log) {
            super(log);
        }
    }

    /** Names its class, as the starter's factory does. */
    private record FastFactory(TallyLog log) implements ChildFactory {
        @Override
        public Child create(List<@Nullable Object> arguments) {
            return new Fast(log);
        }

        @Override
        public Optional<Class<?>> childClass() {
            return Optional.of(Fast.class);
        }
    }

    static DistributedSupervisorCustomizer onDemand(TallyLog log) {
        ChildFactory factory = Boolean.getBoolean(FAST_FAILOVER) ? new FastFactory(log) : arguments -> new Tally(log);
        return builder -> builder.childType("tally", factory)
                .onDemand(ChildSpec.of("tally").passivateAfter(Duration.ofSeconds(1)));
    }

    static String nameOf(String group, int number) {
        return "tally:" + group + "-" + number;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        noteIfBusy(Kind.STARTED);
        if (context.name().contains(AWAKE)) {
            context.scheduleAtFixedRate(BETWEEN_RINGS, BETWEEN_RINGS, () -> {});
        }
    }

    @Override
    public Object onCall(Object message) {
        switch ((String) message) {
            case ADD -> {
                return ++count;
            }
            case READ -> {
                return count;
            }
            case FILL -> {
                filling = ownFilling();
                context.remind(FILL, ownTime());
            }
            case RING -> context.remind(RING, BETWEEN_RINGS);
            default -> {
                return Arrays.equals(filling, ownFilling())
                                && ownTime().equals(context.reminders().get(FILL))
                        ? 1L
                        : 0L;
            }
        }
        return 1L;
    }

    private byte[] ownFilling() {
        byte[] bytes = new byte[FILLING_BYTES];
        new Random(context.name().hashCode()).nextBytes(bytes);
        return bytes;
    }

    private Instant ownTime() {
        return DISTANT.plusMillis(context.name().hashCode());
    }

    @Override
    public void onSchedule(Due due) {
        note(Kind.REMINDED);
        context.remind(RING, BETWEEN_RINGS);
    }

    @Override
    public void onStop(StopReason reason) {
        if (reason == StopReason.PASSIVATED) {
            noteIfBusy(Kind.SLEPT);
        }
    }

    private void noteIfBusy(Kind kind) {
        if (context.name().contains(BUSY)) {
            note(kind);
        }
    }

    private void note(Kind kind) {
        log.write(kind, context.name(), System.nanoTime(), count);
    }

    @Override
    public byte[] captureState() {
        return ByteBuffer.allocate(Long.BYTES + filling.length)
                .putLong(count)
                .put(filling)
                .array();
    }

    @Override
    public void restoreState(byte[] state) {
        count = ByteBuffer.wrap(state).getLong();
        filling = Arrays.copyOfRange(state, Long.BYTES, state.length);
    }
}
