package io.github.distributedsupervisor.internal.transport;

import static java.util.Objects.requireNonNull;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.SpecFormat;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Kind;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The serialized form of a {@link NodeRequest}. All kinds share the same fields, and each uses a few of them. Nodes of
 * other versions read these bytes, so a kind never changes the field in which it keeps a value.
 */
@SuppressWarnings("EnumOrdinal") // ordinals are the format; these enums only grow at their end
final class WireNodeRequest {

    private final Kind kind;
    private String name = "";
    private long number;
    private @Nullable String node;
    private @Nullable UUID id;
    private @Nullable StoredSpec spec;
    private Map<String, Long> numbers = Map.of();
    private @Nullable Announcement announcement;
    private Query.@Nullable Listing listing;
    private List<byte[]> states = List.of();
    private List<ChildRequest.Start> starts = List.of();

    private WireNodeRequest(Kind kind) {
        this.kind = kind;
    }

    static void write(NodeRequest request, ObjectDataOutput out) throws IOException {
        WireNodeRequest wire = new WireNodeRequest(request.kind());
        if (request instanceof ChildRequest child) {
            wire.fill(child);
        } else if (request instanceof MembershipRequest membership) {
            wire.fill(membership);
        } else if (request instanceof AuditRequest audit) {
            wire.fill(audit);
        } else if (request instanceof LoanRequest loan) {
            wire.fill(loan);
        } else {
            wire.fill((Query) request);
        }
        wire.writeFields(out);
    }

    /** Throws an exception when the kind is unknown, or when a value that it needs is missing or unknown. */
    static NodeRequest read(ObjectDataInput in) throws IOException {
        WireNodeRequest wire = new WireNodeRequest(Kind.values()[in.readByte()]);
        wire.readFields(in);
        return wire.toRequest();
    }

    private void fill(ChildRequest request) {
        if (request instanceof ChildRequest.Named named) {
            name = named.name();
        }
        if (request instanceof ChildRequest.Start start) {
            spec = start.spec();
            id = start.startId();
            node = textOf(start.asker());
        } else if (request instanceof ChildRequest.StartMany many) {
            starts = many.starts();
            node = starts.isEmpty() ? null : textOf(starts.get(0).asker());
        } else if (request instanceof ChildRequest.Terminate terminate) {
            id = terminate.startId();
            numbers = id == null ? Map.of() : Map.of(name, terminate.seenIncarnation());
            number = terminate.incarnation();
        } else if (request instanceof ChildRequest.Run run) {
            number = run.incarnation();
        } else if (request instanceof ChildRequest.Stop stop) {
            id = stop.startId();
            number = stop.incarnation();
        } else if (request instanceof ChildRequest.Release release) {
            number = release.incarnation();
            node = release.target();
        } else if (request instanceof ChildRequest.Claim claim) {
            number = claim.incarnation();
            numbers = Map.of(name, ordinalOf(claim.reason()));
            ChildRecord asleep = claim.asleep();
            states = asleep == null ? List.of() : List.of(RecordFormat.toBytes(asleep.requireWhole()));
        } else if (request instanceof ChildRequest.Wake wake) {
            spec = wake.onDemand();
            node = textOf(wake.asker());
        } else if (request instanceof ChildRequest.WakeDirectly wake) {
            spec = wake.onDemand();
            number = (wake.called() ? 1L : 0) + (wake.forwarded() ? 2 : 0);
        } else if (request instanceof ChildRequest.ReleaseFromQuarantine release) {
            id = release.startId();
        } else if (request instanceof ChildRequest.MergeState merge) {
            byte[] common = merge.common();
            states = common == null ? List.of(merge.state()) : List.of(merge.state(), common);
        } else if (request instanceof ChildRequest.Restart restart) {
            number = restart.incarnation();
        } else if (request instanceof ChildRequest.Move move) {
            node = move.target();
        } else if (request instanceof ChildRequest.Update update) {
            spec = update.spec();
            id = update.startId();
            number = update.seen();
        } else if (request instanceof ChildRequest.RunNow run) {
            node = run.schedule();
            number = run.epochMillis();
        }
    }

    private void fill(MembershipRequest request) {
        if (request instanceof MembershipRequest.Announce announce) {
            announcement = announce.sender();
        } else if (request instanceof MembershipRequest.Terminating terminating) {
            announcement = terminating.sender();
            name = terminating.reason();
            numbers = new HashMap<>();
            terminating.children().forEach((child, status) -> numbers.put(child, ordinalOf(status)));
        } else if (request instanceof MembershipRequest.AskLease lease) {
            announcement = lease.sender();
        }
    }

    private void fill(AuditRequest request) {
        if (request instanceof AuditRequest.AskTakeover takeover) {
            numbers = takeover.incarnations();
            node = String.join(" ", takeover.members());
            number = takeover.term();
        } else if (request instanceof AuditRequest.Compare compare) {
            node = compare.coordinator();
            numbers = compare.incarnations();
            if (compare.partitions() != null) {
                name = compare.partitions().stream().map(String::valueOf).collect(Collectors.joining(" "));
            }
        }
    }

    private void fill(LoanRequest request) {
        name = request.listener();
        id = new UUID(request.incarnation(), request.number());
        if (request instanceof LoanRequest.Lend lend) {
            number = 2 * lend.expiresAt() + (lend.suspected() ? 1 : 0);
            states = lend.events();
        } else if (request instanceof LoanRequest.AskLoans question) {
            number = question.interruptsBelow();
        }
    }

    private void fill(Query request) {
        if (request instanceof Query.Listing list) {
            listing = list;
        } else if (request instanceof Query.Inspect inspect) {
            name = inspect.name();
            number = inspect.recalls() ? 1 : 0;
        } else if (request instanceof Query.Declared declared) {
            number = declared.known();
        } else if (request instanceof Query.SleepersChanged sleepers) {
            number = sleepers.changes();
        }
    }

    private NodeRequest toRequest() throws IOException {
        return switch (kind) {
            case START -> new ChildRequest.Start(requireNonNull(spec), requireNonNull(id), asker());
            case START_MANY -> new ChildRequest.StartMany(starts);
            case TERMINATE -> new ChildRequest.Terminate(name, id, numberOfChild(), number);
            case RUN -> new ChildRequest.Run(name, number);
            case STOP -> new ChildRequest.Stop(name, id, number);
            case RELEASE -> new ChildRequest.Release(name, number, node);
            case CLAIM ->
                new ChildRequest.Claim(
                        name,
                        number,
                        StartReason.values()[(int) numberOfChild()],
                        states.isEmpty() ? null : RecordFormat.fromBytes(states.get(0)));
            case WAKE -> new ChildRequest.Wake(name, spec, asker());
            case WAKE_DIRECTLY -> new ChildRequest.WakeDirectly(name, spec, (number & 1) != 0, (number & 2) != 0);
            case PING -> new MembershipRequest.Ping();
            case RELEASE_FROM_QUARANTINE -> new ChildRequest.ReleaseFromQuarantine(name, id);
            case MERGE_STATE ->
                new ChildRequest.MergeState(name, states.get(0), states.size() > 1 ? states.get(1) : null);
            case RESTART -> new ChildRequest.Restart(name, number);
            case MOVE -> new ChildRequest.Move(name, requireNonNull(node));
            case UNPIN -> new ChildRequest.Unpin(name);
            case RUN_NOW -> new ChildRequest.RunNow(name, requireNonNull(node), number);
            case PAUSE -> new ChildRequest.Pause(name);
            case RESUME -> new ChildRequest.Resume(name);
            case DRAIN -> new ChildRequest.Drain();
            case UNDRAIN -> new ChildRequest.Undrain();
            case ANNOUNCE -> new MembershipRequest.Announce(requireNonNull(announcement));
            case TERMINATING -> new MembershipRequest.Terminating(requireNonNull(announcement), name, statuses());
            case LEASE -> new MembershipRequest.AskLease(requireNonNull(announcement));
            case RELAY_LEASE, BULLETIN -> throw new IOException("this version relays no leases");
            case ASK_TAKEOVER ->
                new AuditRequest.AskTakeover(numbers, node == null ? Set.of() : Set.of(node.split(" ")), number);
            case COMPARE ->
                new AuditRequest.Compare(
                        requireNonNull(node),
                        numbers,
                        name.isEmpty()
                                ? null
                                : Stream.of(name.split(" ", -1))
                                        .map(Integer::valueOf)
                                        .collect(Collectors.toSet()));
            case LIST -> requireNonNull(listing);
            case COUNT -> new Query.Count();
            case INSPECT -> new Query.Inspect(name, number == 1);
            case IF_LOST -> new Query.IfLost();
            case UPDATE -> new ChildRequest.Update(requireNonNull(spec), requireNonNull(id), number);
            case DECLARED -> new Query.Declared(number);
            case DIFFERENCES -> new Query.Differences();
            case SLEEPERS_CHANGED -> new Query.SleepersChanged(number);
            case LEND ->
                new LoanRequest.Lend(name, incarnationOfLoan(), numberOfLoan(), number % 2 == 1, number / 2, states);
            case ASK_LOANS -> new LoanRequest.AskLoans(name, incarnationOfLoan(), numberOfLoan(), number);
        };
    }

    /** A node of 0.7.0 leaves this field of a start or a wake empty, and ignores it. */
    private static @Nullable String textOf(Asker asker) {
        return asker.equals(Asker.UNNAMED) ? null : asker.node() + " " + asker.build();
    }

    private Asker asker() {
        if (node == null) {
            return Asker.UNNAMED;
        }
        int space = node.indexOf(' ');
        return new Asker(node.substring(0, space), node.substring(space + 1));
    }

    private long incarnationOfLoan() {
        return requireNonNull(id).getMostSignificantBits();
    }

    private long numberOfLoan() {
        return requireNonNull(id).getLeastSignificantBits();
    }

    private long numberOfChild() {
        return numbers.getOrDefault(name, 0L);
    }

    private Map<String, ChildStatus> statuses() {
        ChildStatus[] known = ChildStatus.values();
        Map<String, ChildStatus> statuses = new HashMap<>();
        numbers.forEach((child, ordinal) -> statuses.put(child, known[ordinal.intValue()]));
        return statuses;
    }

    private static long ordinalOf(Enum<?> value) {
        return value.ordinal();
    }

    private void writeFields(ObjectDataOutput out) throws IOException {
        out.writeByte((int) ordinalOf(kind));
        out.writeString(name);
        out.writeLong(number);
        out.writeString(node);
        out.writeString(id == null ? null : id.toString());
        WireFormat.writeNested(out, spec, SpecFormat::write);
        WireFormat.writeNumbers(out, numbers);
        WireFormat.writeNested(out, announcement, WireFormat::writeAnnouncement);
        WireFormat.writeNested(out, listing, WireFormat::writeListing);
        WireFormat.writeList(out, states, (state, to) -> to.writeByteArray(state));
        out.writeInt(starts.size());
        for (ChildRequest.Start start : starts) {
            WireFormat.writeNested(out, start.spec(), SpecFormat::write);
            out.writeString(start.startId().toString());
        }
    }

    private void readFields(ObjectDataInput in) throws IOException {
        name = requireNonNull(in.readString());
        number = in.readLong();
        node = in.readString();
        String idText = in.readString();
        id = idText == null ? null : UUID.fromString(idText);
        spec = WireFormat.readNested(in, SpecFormat::read);
        numbers = WireFormat.readNumbers(in);
        announcement = WireFormat.readNestedAnnouncement(in);
        listing = WireFormat.readNested(in, WireFormat::readListing);
        states = WireFormat.readList(in, WireFormat::readBytes);
        starts = kind == Kind.START_MANY ? WireFormat.readList(in, this::readStart) : List.of();
    }

    private ChildRequest.Start readStart(ObjectDataInput in) throws IOException {
        StoredSpec child = requireNonNull(WireFormat.readNested(in, SpecFormat::read));
        return new ChildRequest.Start(child, UUID.fromString(WireFormat.readText(in)), asker());
    }
}
