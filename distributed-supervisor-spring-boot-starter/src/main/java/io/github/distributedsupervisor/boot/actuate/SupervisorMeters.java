package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import io.github.distributedsupervisor.operations.TopicStatistics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Registers the meters of this node. Each node reports only its own values; add them up for the whole cluster. No tag
 * contains the name of a child, because there can be any number of children.
 */
final class SupervisorMeters implements MeterBinder, DistributedSupervisorCustomizer {

    /** The type of children whose records cannot be read. */
    private static final String UNKNOWN_TYPE = "unknown";

    private final ListableBeanFactory beanFactory;
    private final List<MeterRegistry> registries = new CopyOnWriteArrayList<>();

    /** A counter has only a weak reference to its source. */
    private final Supplier<Supervisors> supervisors;

    SupervisorMeters(ListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
        this.supervisors = SingletonSupplier.of(() -> Supervisors.of(beanFactory));
    }

    /** Adds a listener to a supervisor that is being built. The listener counts events of its children. */
    @Override
    public void customize(DistributedSupervisorBuilder builder) {
        builder.listener(new MeteringListener(builder.name(), registries));
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        registries.add(registry);
        for (DistributedSupervisor supervisor : supervisors.get().all()) {
            bind(supervisor, registry);
            beanFactory
                    .getBeanProvider(OwnMember.class)
                    .ifAvailable(member -> bindCertificate(member, supervisor.name(), registry));
        }
    }

    private static void bindCertificate(OwnMember member, String supervisor, MeterRegistry registry) {
        if (member.certificateExpiry().isPresent()) {
            SupervisorMeter.CERTIFICATE_REMAINING.gauge(
                    registry,
                    member,
                    each -> each.certificateExpiry()
                            .map(expiry -> (double) expiry.remaining().toSeconds())
                            .orElse(Double.NaN),
                    supervisor);
        }
    }

    private static void bind(DistributedSupervisor supervisor, MeterRegistry registry) {
        String name = supervisor.name();
        RecentReport recent = new RecentReport(supervisor.operations());
        for (String type : recent.get().types()) {
            for (ChildStatus status : ChildStatus.values()) {
                String state = status.name().toLowerCase(Locale.ROOT);
                SupervisorMeter.CHILDREN.gauge(
                        registry, recent, report -> count(report.get(), type, status), name, type, state);
            }
            SupervisorMeter.MAILBOX_SIZE.gauge(registry, recent, report -> waiting(report.get(), type), name, type);
        }
        SupervisorMeter.CHILDREN.gauge(
                registry,
                recent,
                report -> report.get().children().of(ChildStatus.UNREADABLE),
                name,
                UNKNOWN_TYPE,
                ChildStatus.UNREADABLE.name().toLowerCase(Locale.ROOT));
        SupervisorMeter.NODES.gauge(registry, supervisor, each -> each.nodes().size(), name);
        if (supervisor.operations().role().isPresent()) {
            for (NodeRole.Kind kind : NodeRole.Kind.values()) {
                String role = kind.name().toLowerCase(Locale.ROOT);
                SupervisorMeter.ROLE.gauge(registry, supervisor, each -> has(each, kind) ? 1 : 0, name, role);
            }
            if (supervisor.operations() instanceof NodeCondition.Source node) {
                SupervisorMeter.LEASE_LONGEST_PAUSE.gauge(
                        registry, node, each -> each.longestPauseMillis() / 1_000.0, name);
            }
        }
        bindMessages(supervisor, recent, registry);
        bindTopics(supervisor, registry);
        SupervisorMeter.STREAMS_OPEN.gauge(
                registry, supervisor, each -> each.operations().localStreams().served(), name, "served");
        SupervisorMeter.STREAMS_OPEN.gauge(
                registry, supervisor, each -> each.operations().localStreams().read(), name, "read");
        SupervisorMeter.STREAMS_BUFFERED.gauge(
                registry,
                supervisor,
                each -> (double) each.operations().localStreams().bufferedBytes(),
                name);
        SupervisorMeter.REGISTRATIONS_OPEN.gauge(
                registry, supervisor, each -> each.operations().presence().registrations(), name);
        SupervisorMeter.REGISTRATIONS_REPLACED.functionCounter(
                registry,
                supervisor,
                each -> (double) each.operations().presence().replaced(),
                name);
        SupervisorMeter.WATCHES_OPEN.gauge(
                registry, supervisor, each -> each.operations().presence().watches(), name);
        SupervisorMeter.STORE_UNSAVED.gauge(
                registry, recent, report -> report.get().store().unsaved(), name);
        SupervisorMeter.RECORDS_UNCONVERTED.gauge(
                registry, supervisor, each -> each.operations().unconvertedRecords(), name);
        SupervisorMeter.CHILDREN_STUCK.gauge(
                registry, supervisor, each -> each.statistics().stuckChildren(), name);
        count(registry, supervisor, SupervisorMeter.MESSAGES_DROPPED, SupervisorStatistics::droppedMessages);
        count(registry, supervisor, SupervisorMeter.REPLIES_LATE, SupervisorStatistics::lateReplies);
        count(registry, supervisor, SupervisorMeter.EVENTS_DROPPED, SupervisorStatistics::droppedEvents);
        count(registry, supervisor, SupervisorMeter.CHILDREN_ABANDONED, SupervisorStatistics::abandonedChildren);
        count(registry, supervisor, SupervisorMeter.AUDIT, each -> each.audit().missing(), "missing");
        count(registry, supervisor, SupervisorMeter.AUDIT, each -> each.audit().duplicate(), "duplicate");
        count(registry, supervisor, SupervisorMeter.AUDIT, each -> each.audit().orphan(), "orphan");
    }

    private static void bindTopics(DistributedSupervisor supervisor, MeterRegistry registry) {
        Map<SupervisorMeter, ToDoubleFunction<TopicStatistics>> numbers = Map.of(
                SupervisorMeter.TOPICS_ACTIVE, TopicStatistics::topics,
                SupervisorMeter.TOPICS_SUBSCRIBERS, TopicStatistics::subscribers,
                SupervisorMeter.TOPICS_BUFFERED, TopicStatistics::bufferedBytes,
                SupervisorMeter.TOPICS_PUBLISHED, TopicStatistics::published,
                SupervisorMeter.TOPICS_DELIVERED, TopicStatistics::delivered,
                SupervisorMeter.TOPICS_MISSED, TopicStatistics::missed);
        numbers.forEach((meter, number) -> {
            ToDoubleFunction<DistributedSupervisor> value =
                    each -> number.applyAsDouble(each.operations().localTopics());
            if (meter.kind() == SupervisorMeter.Kind.GAUGE) {
                meter.gauge(registry, supervisor, value, supervisor.name());
            } else {
                meter.functionCounter(registry, supervisor, value, supervisor.name());
            }
        });
    }

    private static void bindMessages(DistributedSupervisor supervisor, RecentReport recent, MeterRegistry registry) {
        Map<String, ToDoubleFunction<MessageBacklog>> states = Map.of(
                "due",
                MessageBacklog::due,
                "delayed",
                MessageBacklog::delayed,
                "dead",
                MessageBacklog::deadLetters,
                "refused",
                MessageBacklog::refused);
        MessageOperations messages = MessageViews.operationsOf(supervisor);
        states.forEach((state, number) -> SupervisorMeter.MESSAGES_BACKLOG.gauge(
                registry, messages, each -> number.applyAsDouble(each.recentBacklog()), supervisor.name(), state));
        SupervisorMeter.MESSAGES_OLDEST.gauge(
                registry, messages, each -> ageInSeconds(each.recentBacklog()), supervisor.name());
        Set<String> types = new TreeSet<>(messages.recentBacklogByType().keySet());
        types.addAll(recent.get().types());
        for (String type : types) {
            SupervisorMeter.MESSAGES_AGE.gauge(
                    registry,
                    messages,
                    each -> Math.max(
                            ageInSeconds(each.recentBacklogByType().getOrDefault(type, MessageBacklog.NONE)),
                            recent.ageOfFailingRuns(type).toMillis() / 1_000.0),
                    supervisor.name(),
                    type);
        }
    }

    private static double ageInSeconds(MessageBacklog backlog) {
        return backlog.oldestDue().toMillis() / 1_000.0;
    }

    private static boolean has(DistributedSupervisor supervisor, NodeRole.Kind kind) {
        return supervisor
                .operations()
                .role()
                .filter(role -> role.kind() == kind)
                .isPresent();
    }

    private static double count(NodeReport report, String type, ChildStatus status) {
        return report.children().byType().getOrDefault(type, Map.of()).getOrDefault(status, 0L);
    }

    private static double waiting(NodeReport report, String type) {
        return report.waitingMessages().getOrDefault(type, 0L);
    }

    private static void count(
            MeterRegistry registry,
            DistributedSupervisor supervisor,
            SupervisorMeter meter,
            ToDoubleFunction<SupervisorStatistics> counted,
            String... tags) {
        meter.functionCounter(
                registry, supervisor, each -> counted.applyAsDouble(each.statistics()), supervisor.name(), tags);
    }
}
