package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.actuate.HistoryViews.Forecast;
import io.github.distributedsupervisor.boot.actuate.HistoryViews.History;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Detail;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Explanation;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Outcome;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Stuck;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Summary;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SpecDifference;
import io.github.distributedsupervisor.operations.TopicStatistics;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Shows the supervisor, its nodes and its children. It can change them only if
 * {@code management.endpoint.supervisor.access} is {@code unrestricted}.
 *
 * <p>Each operation has a parameter {@code supervisor} for applications with several supervisors.
 *
 * <p>A child is named as in {@code cart:42}. Servers refuse some characters in a path, such as a slash. On the web, such
 * an entity is therefore named by its type and the parameter {@code id}, as in {@code /subscription?id=acme/17}.
 *
 * <p>The endpoint shows and changes the children of all tenants, whatever tenant the request has. A tenant's entity is named as in
 * {@code cart:~(acme)42}. On the web, the parameter {@code tenant} does the same, and also filters the list of children.
 *
 * <h2>Responses</h2>
 *
 * <ul>
 *   <li>The nodes in {@code unreachable} did not answer, so their children are missing.
 *   <li>{@code after} is the key of the next page. Counts of children that do not run can lag, and a child that changes
 *       during the request may be counted twice or not at all.
 *   <li>A message that waits for a retry counts as both {@code due} and {@code retrying}, and its age,
 *       {@code oldestDueMillis}, keeps growing.
 *   <li>{@code lease.held} says whether this node may run children.
 *   <li>A drained node still holds records, so stop it normally.
 *   <li>Send {@code accept-losses} to the node that it names. <b>If the missing nodes still run behind a network
 *       partition, children run twice.</b>
 * </ul>
 *
 * <table>
 *   <caption>Meaning</caption>
 *   <tr><th>Status <th>Meaning
 *   <tr><td>400, 415 <td>an unknown query or action, or a body that is not JSON
 *   <tr><td>403 <td>a request from another site, or under an unlisted host name
 *   <tr><td>404 <td>no such child, node or supervisor
 *   <tr><td>405 <td>changes are not allowed
 *   <tr><td>409 <td>the child or node is in the wrong state
 *   <tr><td>503 <td>the action did not finish in time, but may still do so
 * </table>
 */
@Endpoint(id = "supervisor", defaultAccess = Access.READ_ONLY)
@RegisterReflectionForBinding({
    Detail.class,
    Explanation.class,
    History.class,
    Forecast.class,
    Outcome.class,
    SpecDifference.class,
    Stuck.class,
    Registrations.class,
    TopicStatistics.class,
    MessageViews.Backlog.class
})
public final class SupervisorEndpoint {

    /** The type of the audit events. */
    static final String AUDIT_TYPE = "SUPERVISOR_ACTION";

    private final Supervisors supervisors;
    private final WebRequests requests;
    private final ApplicationEventPublisher publisher;

    SupervisorEndpoint(Supervisors supervisors, WebRequests requests, ApplicationEventPublisher publisher) {
        this.supervisors = supervisors;
        this.requests = requests;
        this.publisher = publisher;
    }

    static SupervisorEndpoint create(ApplicationContext context) {
        return new SupervisorEndpoint(Supervisors.of(context), requests(context), context);
    }

    static WebRequests requests(ApplicationContext context) {
        return new WebRequests(Binder.get(context.getEnvironment())
                .bind("distributed-supervisor.endpoint.hosts", Bindable.listOf(String.class))
                .orElse(List.of()));
    }

    /**
     * Shows the nodes, the number of children, and one page of children. In the database set-up, the answer
     * on the web also has the {@code role} of this node; a standby shows no children.
     *
     * @param supervisor the name of the supervisor; by default the first one
     * @param prefix the names of the children start with this
     * @param contains the names of the children contain this, in upper or lower case
     * @param status the status of the children
     * @param type the type of the children
     * @param node id, name or address of the node on which the children run
     * @param limit the size of the page, at most 1,000; by default 50
     * @param after the {@code after} of the previous page
     * @param events how many of the latest events to add, at most 1,000; by default none
     * @param sort {@code name}, {@code type}, {@code status}, {@code node} or {@code restarts}, with {@code -} before
     *     it for the reverse; by default {@code name}. With more than 1,000 matching children, it is always
     *     {@code name}
     * @return null when there is no such supervisor
     */
    @ReadOperation
    public @Nullable Summary summary(
            @Nullable String supervisor,
            @Nullable String prefix,
            @Nullable String contains,
            @Nullable ChildStatus status,
            @Nullable String type,
            @Nullable String node,
            @Nullable Integer limit,
            @Nullable String after,
            @Nullable Integer events,
            @Nullable String sort) {
        return summary(supervisor, prefix, contains, status, type, node, limit, after, events, sort, null);
    }

    @Nullable
    Summary summary(
            @Nullable String supervisor,
            @Nullable String prefix,
            @Nullable String contains,
            @Nullable ChildStatus status,
            @Nullable String type,
            @Nullable String node,
            @Nullable Integer limit,
            @Nullable String after,
            @Nullable Integer events,
            @Nullable String sort,
            @Nullable String tenant) {
        DistributedSupervisor found = supervisors.find(supervisor);
        if (found == null) {
            return null;
        }
        try {
            ChildQuery query = new ChildQuery(
                    Objects.requireNonNullElse(prefix, ""),
                    Objects.requireNonNullElse(contains, ""),
                    status,
                    type,
                    node,
                    limit == null ? ChildQuery.ALL.limit() : limit,
                    after,
                    tenant);
            List<HistoryEvent> latest = events == null || events <= 0 ? List.of() : latest(found, events);
            return Summary.of(
                    found.name(), found.operations(), ChildOrder.of(sort).find(found.operations(), query), latest);
        } catch (IllegalArgumentException | NodeUnavailableException e) {
            throw invalid(e);
        }
    }

    /** The latest events, or none when the other nodes do not answer. */
    private static List<HistoryEvent> latest(DistributedSupervisor supervisor, int limit) {
        try {
            return supervisor.operations().history().stream().limit(limit).toList();
        } catch (SupervisorException e) {
            return List.of();
        }
    }

    /**
     * Returns why the current request may come from a page of another site, or null. Such a page must not get answers,
     * because they contain names of children and their failures.
     */
    @Nullable
    String crossSiteProblem() {
        return requests.crossSiteProblem();
    }

    /**
     * Shows the details of a child.
     *
     * @param child the name of the child
     * @param supervisor the name of the supervisor; by default the first one
     * @return null when there is no such child; the status is then 404. It is 503 when a node does not answer
     */
    @ReadOperation
    public @Nullable Object child(@Selector String child, @Nullable String supervisor) {
        refuseParameters("child");
        DistributedSupervisor found = supervisors.find(supervisor);
        try {
            return found == null || !TypedNames.isName(child)
                    ? null
                    : found.operations()
                            .child(child)
                            .<Object>map(Detail::of)
                            .orElseGet(() -> TypedNames.needsTenant(found, "read", child));
        } catch (SupervisorException e) {
            return Outcome.late("read", child, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    /**
     * Explains the placement of a child, shows its history, or predicts the loss of a node.
     *
     * @param topic {@code explain}: why a child runs on its node, and where it would run if a node were lost.
     *     {@code declarations}, with the subject {@code differences}: the children that differ from their declarations.
     *     {@code messages}, with the subject {@code backlog}: the durable messages that wait or have failed.
     *     {@code children}, with the subject {@code stuck}: the children and listeners whose method has not returned;
     *     with {@code missing}: the names of the declared permanent children and jobs that do not exist;
     *     with {@code paused}: the names of the children whose schedules and reminders are paused, except those that sleep in the database.
     *     {@code registrations}, with the beginning of their names or {@code all}: 100 registered objects and their nodes.
     *     {@code topics}, with the subject {@code counts}: the topics, subscribers and messages of each node.
     *     {@code history}: what happened to a child. {@code nodes}: where the children of a node would run if it were
     *     lost
     * @param subject the name of the child; for {@code nodes}, the id, name or address of the node
     * @param supervisor the name of the supervisor; by default the first one
     * @return null when there is no such child or node; the status is then 404. It is 503 when a node does not answer
     */
    @ReadOperation
    public @Nullable Object about(@Selector String topic, @Selector String subject, @Nullable String supervisor) {
        return about(topic, subject, supervisor, null, null, null, null);
    }

    /** The type, the key and its tenant select failed messages, and the cursor continues them or the registrations. */
    @Nullable
    Object about(
            String topic,
            String subject,
            @Nullable String supervisor,
            @Nullable String type,
            @Nullable String key,
            @Nullable String tenant,
            @Nullable String after) {
        refuseParameters("topic", "subject");
        DistributedSupervisor found = supervisors.find(supervisor);
        if (found == null) {
            return null;
        }
        try {
            return switch (topic) {
                case "explain" ->
                    TypedNames.isName(subject)
                            ? found.operations()
                                    .explain(subject)
                                    .<Object>map(Explanation::of)
                                    .orElseGet(() -> TypedNames.needsTenant(found, topic, subject))
                            : null;
                case "history" -> TypedNames.isName(subject) ? historyOf(found, subject) : null;
                case "declarations" ->
                    subject.equals("differences") ? found.operations().differences() : null;
                case "children" ->
                    switch (subject) {
                        case "stuck" -> Stuck.allOf(found.operations());
                        case "missing" -> WorkViews.missingOf(found);
                        case "paused" -> WorkViews.pausedOf(found);
                        default -> null;
                    };
                case "topics" -> subject.equals("counts") ? found.operations().topics() : null;
                case "messages" ->
                    subject.equals("backlog")
                            ? MessageViews.backlogOf(found, type, MessageViews.keyOf(type, key, tenant), after)
                            : null;
                case "registrations" ->
                    Registrations.of(found.operations(), subject.equals("all") ? "" : subject, after, 100);
                case "nodes" ->
                    nodeOf(found, subject)
                            .map(node -> Forecast.of(found.operations().ifLost(node)))
                            .orElse(null);
                default -> null;
            };
        } catch (SupervisorException e) {
            return Outcome.late(topic, subject, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    private static Object historyOf(DistributedSupervisor supervisor, String child) {
        List<HistoryEvent> events = supervisor.operations().history(child);
        Object advice = events.isEmpty() ? TypedNames.needsTenant(supervisor, "history", child) : null;
        return advice != null && supervisor.whereis(child).isEmpty()
                ? advice
                : History.of(EntityName.readable(child), events);
    }

    /**
     * Starts, restarts, moves, releases or purges a child, or controls its schedules.
     *
     * @param child the name of the child
     * @param action {@code start} for a declared child or a job that does not exist;
     *     {@code update}, which applies the declaration or template of this node;
     *     {@code restart}; {@code move} to {@code node}; {@code unpin}, which lets the child run on any node
     *     again; {@code release} from quarantine; {@code run-now} for one schedule or reminder; {@code pause} and
     *     {@code resume} for all of them; {@code purge}, which erases the child with its receipts, messages and history;
     *     {@code assign-tenant}, which gives an entity without an owner to {@code tenant}, on the web only
     * @param node id, name or address of the new node, for {@code move}
     * @param schedule the name of the schedule or reminder, for {@code run-now}; optional when the child has only one
     * @param supervisor the name of the supervisor; by default the first one
     * @param security the user; Spring Boot sets it
     * @return the result. The status is 404 when there is no such child, and 409 when the child is not in a state for
     *     this action
     */
    @WriteOperation
    public WebEndpointResponse<Outcome> act(
            @Selector String child,
            String action,
            @Nullable String node,
            @Nullable String schedule,
            @Nullable String supervisor,
            SecurityContext security) {
        return act(child, action, node, schedule, null, supervisor, security);
    }

    /** The tenant is the one that gets the child, for {@code assign-tenant}. */
    WebEndpointResponse<Outcome> act(
            String child,
            String action,
            @Nullable String node,
            @Nullable String schedule,
            @Nullable String tenant,
            @Nullable String supervisor,
            SecurityContext security) {
        return onChild(
                action,
                child,
                tenant,
                supervisor,
                security,
                found -> new ChildActions(found, child).find(action, node, schedule, tenant));
    }

    /**
     * Terminates a child.
     *
     * @param child the name of the child
     * @param supervisor the name of the supervisor; by default the first one
     * @param security the user; Spring Boot sets it
     * @return the result. The status is 404 when there is no such child
     */
    @DeleteOperation
    public WebEndpointResponse<Outcome> terminate(
            @Selector String child, @Nullable String supervisor, SecurityContext security) {
        return onChild("terminate", child, null, supervisor, security, found -> () -> found.terminateChild(child));
    }

    private WebEndpointResponse<Outcome> onChild(
            String action,
            String child,
            @Nullable String tenant,
            @Nullable String supervisor,
            SecurityContext security,
            Function<DistributedSupervisor, BooleanSupplier> finder) {
        refuseParameters("child");
        String foreign = requests.crossSiteProblem();
        if (foreign != null) {
            return Outcome.refused(action, child, foreign);
        }
        DistributedSupervisor found = supervisors.find(supervisor);
        if (found == null || !TypedNames.isName(child)) {
            return Outcome.unknown(action, child);
        }
        try {
            WebEndpointResponse<Outcome> outcome =
                    attempt(found, action, EntityName.readable(child), finder.apply(found));
            audit(found, security, outcome, tenant);
            return outcome;
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    /**
     * Moves all children away from a node, lets it accept children again, or accepts the loss of other nodes.
     *
     * @param topic {@code nodes}; or {@code messages}, with the id of a failed durable message in the place of the node, and
     *     the action {@code repeat} or {@code discard}; or {@code message-types}, with a type of receivers, and one of these
     *     actions for all its failed messages, or {@code pause} or {@code resume}
     * @param node id, name or address of the node
     * @param action {@code drain}; {@code undrain}, which lets the node accept children again; or
     *     {@code accept-losses}, which declares that the missing nodes will not come back. A majority is then
     *     calculated from the nodes that are left, and a standby takes over
     * @param supervisor the name of the supervisor; by default the first one
     * @param security the user; Spring Boot sets it
     * @return the result. The status is 404 when there is no such node. It is 409 when no other node could run the
     *     children, or when {@code accept-losses} is sent to another node than the one that it names
     */
    @WriteOperation
    public WebEndpointResponse<Outcome> actOnNode(
            @Selector String topic,
            @Selector String node,
            String action,
            @Nullable String supervisor,
            SecurityContext security) {
        return actOnNode(topic, node, action, null, null, supervisor, security);
    }

    /** The topic {@code event-keys} takes the name of a listener, and needs a key. */
    WebEndpointResponse<Outcome> actOnNode(
            String topic,
            String node,
            String action,
            @Nullable String key,
            @Nullable String tenant,
            @Nullable String supervisor,
            SecurityContext security) {
        refuseParameters("topic", "node");
        String foreign = requests.crossSiteProblem();
        if (foreign != null) {
            return Outcome.refused(action, node, foreign);
        }
        DistributedSupervisor found = supervisors.find(supervisor);
        if (found != null && topic.equals("messages")) {
            return actOnMessage(found, node, action, security);
        }
        if (found != null && (topic.equals("message-types") || topic.equals("event-keys"))) {
            try {
                EventKey ofKey = MessageViews.keyOf(node, key, tenant);
                // a path of its own, so that a forgotten key, or a node that ignores it, does not act on all keys
                if (topic.equals("event-keys") == (ofKey == null)) {
                    throw new IllegalArgumentException(
                            ofKey == null ? "'key' is missing" : "for one key, send this to event-keys/" + node);
                }
                WebEndpointResponse<Outcome> outcome = ofKey == null
                        ? attempt(found, action, "messages to " + node, MessageViews.actionOnType(found, node, action))
                        : attempt(
                                found,
                                action,
                                "failed events to " + node + " with the key " + key,
                                MessageViews.actionOnKey(found, ofKey, action));
                audit(found, security, outcome, tenant);
                return outcome;
            } catch (IllegalArgumentException e) {
                throw invalid(e);
            }
        }
        SupervisorNode target = found == null || !topic.equals("nodes")
                ? null
                : nodeOf(found, node).orElse(null);
        if (found == null || target == null) {
            return Outcome.unknown(action, node);
        }
        if (action.equals("accept-losses") && !target.local()) {
            return Outcome.conflict(action, node, "ask that node itself");
        }
        Runnable change = switch (action) {
            case "drain" -> () -> found.operations().drain(target);
            case "undrain" -> () -> found.operations().undrain(target);
            case "accept-losses" -> () -> found.operations().acceptLostNodes();
            default -> throw invalid(new IllegalArgumentException("'action' is to be drain, undrain or accept-losses"));
        };
        return outcome(found, security, action, node, () -> {
            change.run();
            return true;
        });
    }

    private WebEndpointResponse<Outcome> actOnMessage(
            DistributedSupervisor supervisor, String id, String action, SecurityContext security) {
        if (!id.matches("\\d{1,18}")) {
            return Outcome.unknown(action, id);
        }
        MessageOperations messages = MessageViews.operationsOf(supervisor);
        LongPredicate change = switch (action) {
            case "repeat" -> messages::repeat;
            case "discard" -> messages::discard;
            default -> throw invalid(new IllegalArgumentException("'action' is to be repeat or discard"));
        };
        return outcome(supervisor, security, action, "message " + id, () -> change.test(Long.parseLong(id)));
    }

    /** Executes an action and publishes an audit event with the user and the result. */
    private WebEndpointResponse<Outcome> outcome(
            DistributedSupervisor supervisor,
            SecurityContext security,
            String action,
            String target,
            BooleanSupplier attempt) {
        WebEndpointResponse<Outcome> outcome = attempt(supervisor, action, target, attempt);
        audit(supervisor, security, outcome, null);
        return outcome;
    }

    private void audit(
            DistributedSupervisor supervisor,
            SecurityContext security,
            WebEndpointResponse<Outcome> response,
            @Nullable String tenant) {
        Outcome outcome = Objects.requireNonNull(response.getBody());
        Map<String, Object> data = new HashMap<>(Map.of(
                "supervisor",
                supervisor.name(),
                "action",
                outcome.action(),
                "target",
                outcome.target(),
                "outcome",
                Objects.requireNonNullElse(outcome.problem(), "done")));
        if (tenant != null) {
            data.put("tenant", tenant);
        }
        Principal principal = security.getPrincipal(); // null when the console calls, which knows the request
        publisher.publishEvent(new AuditApplicationEvent(
                principal == null ? WebRequests.user() : principal.getName(), AUDIT_TYPE, data));
    }

    private static WebEndpointResponse<Outcome> attempt(
            DistributedSupervisor supervisor, String action, String target, BooleanSupplier attempt) {
        try {
            if (attempt.getAsBoolean()) {
                return Outcome.done(action, target);
            }
            if (TypedNames.isName(target) && supervisor.whereis(target).isPresent()) {
                return Outcome.conflict(action, target, "this is not possible in its current state");
            }
            WebEndpointResponse<Outcome> advice = action.equals(ChildActions.ASSIGN_TENANT)
                    ? null
                    : TypedNames.needsTenant(supervisor, action, target);
            return advice != null ? advice : Outcome.unknown(action, target);
        } catch (NodeUnavailableException | ChildStartException | OtherTenantException e) {
            return Outcome.conflict(action, target, String.valueOf(e.getMessage()));
        } catch (SupervisorException e) {
            return Outcome.late(action, target, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Refuses query parameters with the name of a part of the path. Spring Boot would use them instead of that part.
     */
    private static void refuseParameters(String... partsOfPath) {
        for (String part : partsOfPath) {
            if (WebRequests.hasParameter(part)) {
                throw invalid(new IllegalArgumentException("'" + part + "' belongs into the path only"));
            }
        }
    }

    static Optional<SupervisorNode> nodeOf(DistributedSupervisor supervisor, String text) {
        // a standby is not among the nodes, but an operator must reach it to accept losses
        Stream<SupervisorNode> self = supervisor.operations().role().stream()
                .map(role -> supervisor.operations().local().node());
        return Stream.concat(supervisor.nodes().stream(), self)
                .filter(node -> node.isCalled(text))
                .findFirst();
    }

    static InvalidEndpointRequestException invalid(RuntimeException cause) {
        String reason = String.valueOf(cause.getMessage());
        return new InvalidEndpointRequestException(reason, reason, cause);
    }
}
