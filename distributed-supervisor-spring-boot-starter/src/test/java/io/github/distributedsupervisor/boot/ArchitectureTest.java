package io.github.distributedsupervisor.boot;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.github.distributedsupervisor.internal.delivery.ListenerType;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.LaterAnswer;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import io.github.distributedsupervisor.internal.support.RestartDefaults;
import io.github.distributedsupervisor.internal.support.Settings;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    private static final String ROOT = "io.github.distributedsupervisor";

    private static final JavaClasses STARTER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT + ".boot");

    /**
     * The classes that may wait or queue. A bound that users can run into also belongs into docs/reference/limits.md.
     */
    private static final Set<String> WAITS_AND_QUEUES = Set.of(
            "AsyncJobInterceptor", // the work of a job, until the node ends
            "AvailabilityAnnouncer", // one repeated look
            "ClusterTls", // one repeated check of the certificates
            "CommitCheck", // a second connection, at the start: 4 s
            "ConnectionBorrower", // the time limit of the data source; a thread for each one that waits
            "ContainerWaits", // the messages that a listener is handling, until the node ends; a silent broker: 5 s
            "DeclaredChildren", // one entry for each child that is not started yet
            "Gate", // runs of jobs: drain-timeout and 2 s; a bean: spring.lifecycle.timeout-per-shutdown-phase
            "Handover", // the work of a job or the stop of a bean, until the node ends
            "LateListener", // on its own thread, until the application has made its listeners or is closed
            "LifecycleChild", // the stop of a bean, until the node ends
            "ListenerTrends", // one repeated sample
            "OldData", // old nodes, at the start: their outage tolerance and 4/3 of their lease
            "ScheduledMethod", // the work of a job, until the node ends
            "ScratchThread", // an accessor of the application, at the start: 30 s
            "SilentConnections", // one repeated check
            "SupervisorLifecycle", // drains, which have a time limit
            "SuspendingFunctions"); // the work of a job, until the node ends

    private static final Set<String> STORE_TYPES = Set.of(
            "DatabaseOfBuilder",
            "ClusterDatabase",
            "StoreBusyException",
            "ReceiptTable",
            "RecordColumns",
            "RowTable",
            "SleepingChildren",
            "Phase");

    private static final Set<String> MEMBERSHIP_TYPES = Set.of(
            "ClientMember",
            "FailoverTime",
            "Greeting",
            "Group",
            "GroupRules",
            "GroupStore",
            "LeaseRow",
            "LeaseStore",
            "LockFiles",
            "NodeCondition",
            "OpenPort",
            "Peers",
            "ProcessKey",
            "StandbyWatch",
            "StillRows",
            "Successors",
            "TlsNode");

    /** The database mode has no public interface, because only the starter's own store may decide about nodes and their keys. */
    @Test
    void usesOnlyThePublicTypesOfCore() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + ".internal..")
                        .and(resideOutsideOfPackages(
                                ROOT + ".internal.bridge",
                                ROOT + ".internal.turn.classes",
                                ROOT + ".internal.turn.transactions"))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(LogText.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(BackOff.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(NodeKillers.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(Settings.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(RestartDefaults.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(ListenerType.class)))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(LaterAnswer.class)))
                        .and(DescribedPredicate.describe(
                                "are not about the stores or the membership",
                                type -> Stream.of(STORE_TYPES, MEMBERSHIP_TYPES)
                                        .noneMatch(names ->
                                                names.contains(outermost(type).getSimpleName())))))
                .check(STARTER);
    }

    @Test
    void packagesOfTheStoreFormNoCycle() {
        slices().matching(ROOT + ".boot.internal.(**)")
                .that(DescribedPredicate.describe(
                        "are of the store", slice -> slice.getNamePart(1).startsWith("jdbc")))
                .should()
                .beFreeOfCycles()
                .check(STARTER);
    }

    @Test
    void autoConfigurationIsNotPublic() {
        classes()
                .that()
                .resideInAPackage(ROOT + ".boot.autoconfigure")
                .and()
                .areTopLevelClasses()
                .should()
                .notBePublic()
                .check(STARTER);
    }

    @Test
    void onlyTheEndpointNeedsTheActuator() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".boot.actuate")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.springframework.boot.actuate..")
                .check(STARTER);
    }

    /** All other classes use {@code LogText.logger}, which escapes what they log. */
    @Test
    void onlyTheStartSummaryHasAPlainLogger() {
        assertThat(STARTER.stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> call.getTargetOwner().getSimpleName().matches("LoggerFactory|LogFactory"))
                        .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("StartSummary");
    }

    @Test
    void everyWaitAndQueueIsListed() {
        List<String> places = STARTER.stream()
                .flatMap(type -> type.getCodeUnitCallsFromSelf().stream())
                .filter(call -> waits(call.getTarget()) || makesQueue(call))
                .map(call -> outermost(call.getOriginOwner()).getSimpleName())
                .toList();

        assertThat(places)
                .as("waits and queues; state the bound of a new one in WAITS_AND_QUEUES, then count it here")
                .allMatch(WAITS_AND_QUEUES::contains)
                .hasSize(17);
    }

    private static boolean makesQueue(JavaCall<?> call) {
        return call instanceof JavaConstructorCall
                ? call.getTargetOwner().isAssignableTo(Queue.class)
                        || call.getTargetOwner().isAssignableTo(ExecutorService.class)
                : call.getTargetOwner().isEquivalentTo(Executors.class)
                        && call.getName().startsWith("new");
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
    }

    private static boolean waits(CodeUnitAccessTarget method) {
        boolean mayWait = Stream.of(Future.class, Thread.class, CountDownLatch.class, BlockingQueue.class, Lock.class)
                .anyMatch(type -> method.getOwner().isAssignableTo(type));
        return mayWait && Set.of("get", "join", "sleep", "await", "take", "put").contains(method.getName());
    }
}
