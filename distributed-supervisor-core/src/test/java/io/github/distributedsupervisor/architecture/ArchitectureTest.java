package io.github.distributedsupervisor.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.DataSerializable;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The classes of this module follow these rules. Each rule is also tested with classes that break it. */
class ArchitectureTest {

    private static final String ROOT = "io.github.distributedsupervisor";
    private static final DescribedPredicate<JavaClass> DECISIONS = JavaClass.Predicates.resideInAPackage(
                    "..internal.placement.decisions")
            .or(named("Electorate|RunPlanner|ClockLeads|NodeKillers"));

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);
    private static final JavaClasses VIOLATIONS =
            new ClassFileImporter().importPackages(ROOT + ".architecture.violations");

    enum Rule {
        DECISIONS_USE_ONLY_VALUES(noClasses()
                .that(DECISIONS)
                .should()
                .dependOnClassesThat(outside(
                                "java.lang",
                                "java.lang.runtime",
                                "java.lang.invoke",
                                "java.time",
                                "java.util",
                                "java.util.function",
                                "java.util.stream",
                                "java.nio.charset",
                                "org.jspecify.annotations",
                                ROOT,
                                ROOT + ".operations",
                                ROOT + ".spi",
                                "..internal.records")
                        .and(DescribedPredicate.not(DECISIONS))
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(BackOff.class))))),
        DECISIONS_KNOW_NO_CLOCK_NO_CHANCE_NO_THREAD(noClasses()
                .that(DECISIONS)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, ThreadLocal.class, Random.class)
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(UUID.class, "randomUUID")),
        A_RUNNING_CHILD_KNOWS_NO_HAZELCAST(noClasses()
                .that(JavaClass.Predicates.resideInAnyPackage(
                                "..internal.turn..", "..internal.bridge", "..internal.calls.content")
                        .or(named("Announcement|NodeRequest|NodeReply"))
                        .or(DECISIONS))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.hazelcast..")),
        ONLY_TRANSPORT_USES_HAZELCAST_INTERNALS(noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".internal.transport")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                "com.hazelcast.spi..",
                                "com.hazelcast.internal..",
                                "com.hazelcast.instance.impl..",
                                "com.hazelcast.jet..",
                                "com.hazelcast.map.impl..")
                        // documented for users, unlike the rest of com.hazelcast.spi
                        .and(outside("com.hazelcast.spi.merge")))),
        ONLY_RECORDS_USES_THE_MAP(noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + ".internal.records")
                .and()
                .haveNameNotMatching(".*\\.(MapOperations|ChangeEntriesOperation).*") // they need Hazelcast's internals
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.hazelcast.map..", "com.hazelcast.query..")),
        CORE_NEEDS_FEW_LIBRARIES_AND_NO_SPRING(noClasses()
                .should()
                .dependOnClassesThat(outside(
                        "java..",
                        "javax.net.ssl",
                        "javax.security.auth.x500",
                        "com.hazelcast..",
                        "org.apache.fory..",
                        "org.jspecify.annotations",
                        "org.slf4j..",
                        ROOT + ".."))),
        FUTURES_GO_ON_WHERE_THEY_ARE_TOLD(noClasses().should().callMethodWhere(continuesOnADefaultExecutor())),
        WHATEVER_WAITS_IS_IN_THE_LIST(noClasses()
                .that(DescribedPredicate.not(WaitsAndQueues.WAITS))
                .should()
                .callMethodWhere(waits().or(waitsForMap()))),
        WAITS_END(noClasses()
                .that(DescribedPredicate.not(WaitsAndQueues.UNTIMED_WAITS))
                .should()
                .callMethodWhere(waits().and(DescribedPredicate.describe(
                        "are told no time",
                        call -> call.getTarget().getRawParameterTypes().stream()
                                .noneMatch(type -> type.isPrimitive() || type.isEquivalentTo(Duration.class)))))),
        WHATEVER_KEEPS_THINGS_WAITING_IS_IN_THE_LIST(noClasses()
                .that(DescribedPredicate.not(WaitsAndQueues.QUEUES))
                .should()
                .callCodeUnitWhere(makesQueue())),
        NO_CLASS_IS_FOUND_BY_ITS_NAME(noClasses()
                .that()
                .doNotHaveSimpleName("VirtualThreads") // it uses a constant name
                .and()
                .doNotHaveSimpleName("ExceptionClasses") // it loads allowed classes only, as the codec does
                .should()
                .callMethodWhere(findsAClass())),
        WHAT_CROSSES_THE_WIRE_HAS_A_NUMBER_INSTEAD_OF_A_CLASS_NAME(noClasses()
                .that()
                .areNotAssignableTo(IdentifiedDataSerializable.class)
                .should()
                .beAssignableTo(DataSerializable.class)),
        NAMES_SAY_WHAT_A_CLASS_IS(noClasses()
                .should()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils"));

        private final ArchRule archRule;

        Rule(ArchRule archRule) {
            this.archRule = archRule;
        }
    }

    @ParameterizedTest
    @EnumSource
    void coreFollowsRule(Rule rule) {
        assertThat(CORE).isNotEmpty();
        rule.archRule.check(CORE);
    }

    @ParameterizedTest
    @EnumSource
    void ruleDetectsViolation(Rule rule) {
        assertThat(rule.archRule.evaluate(VIOLATIONS).hasViolation()).isTrue();
    }

    /** All other classes use {@code LogText.logger}, which escapes what they log. */
    @Test
    void onlyLogTextHasAPlainLogger() {
        assertThat(CORE.stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> call.getTargetOwner().getSimpleName().matches("LoggerFactory|LogFactory"))
                        .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("LogText");
    }

    /** Also fails for a class that is listed already. */
    @Test
    void noWaitOrQueueWasAdded() {
        List<JavaMethodCall> waits = CORE.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(waits().or(waitsForMap()))
                .toList();
        List<JavaCall<?>> queues = CORE.stream()
                .flatMap(type -> type.getCodeUnitCallsFromSelf().stream())
                .filter(makesQueue())
                .toList();

        assertThat(List.of(waits.size(), queues.size()))
                .as("waits and queues; state the bound of a new one in WaitsAndQueues, then count it here")
                .containsExactly(31, 52);
    }

    private static DescribedPredicate<JavaCall<?>> makesQueue() {
        return DescribedPredicate.describe(
                "makes a queue or a pool of threads",
                call -> call instanceof JavaConstructorCall
                        ? call.getTargetOwner().isAssignableTo(Queue.class)
                                || call.getTargetOwner().isAssignableTo(ExecutorService.class)
                        : call.getTargetOwner().isEquivalentTo(Executors.class)
                                && call.getName().startsWith("new"));
    }

    /** The top-level classes with these names, and their nested classes. */
    private static DescribedPredicate<JavaClass> named(String names) {
        return DescribedPredicate.describe(names, type -> type.getName().matches(".*\\.(" + names + ")(\\$.*)?"));
    }

    private static DescribedPredicate<JavaClass> outside(String... packages) {
        return DescribedPredicate.not(JavaClass.Predicates.resideInAnyPackage(packages)
                .or(DescribedPredicate.describe(
                        "are arrays or primitive", type -> type.isArray() || type.isPrimitive())));
    }

    /**
     * Finds continuations without an executor. They run on the common pool, which on a machine with two processors
     * creates a thread for each, or on the thread that completes the future, perhaps a partition thread of Hazelcast.
     */
    private static DescribedPredicate<JavaMethodCall> continuesOnADefaultExecutor() {
        List<String> continuations = Stream.of(CompletionStage.class.getMethods())
                .filter(method -> CompletionStage.class.isAssignableFrom(method.getReturnType()))
                .map(method -> method.getName())
                .filter(name -> !name.equals("toCompletableFuture")) // runs nothing
                .distinct()
                .toList();
        List<String> beginnings = List.of("supplyAsync", "runAsync");
        return DescribedPredicate.describe("continue a future on a default executor", call -> {
            boolean ofFuture = call.getTargetOwner().isAssignableTo(CompletionStage.class);
            String name = call.getTarget().getName();
            boolean toldWhere = call.getTarget().getRawParameterTypes().stream()
                    .anyMatch(type -> type.isEquivalentTo(Executor.class));
            return ofFuture && !toldWhere && (continuations.contains(name) || beginnings.contains(name));
        });
    }

    private static DescribedPredicate<JavaMethodCall> findsAClass() {
        return DescribedPredicate.describe("find a class by its name", call -> {
            String name = call.getTarget().getName();
            return (call.getTargetOwner().isEquivalentTo(Class.class) && name.equals("forName"))
                    || (call.getTargetOwner().isAssignableTo(ClassLoader.class) && name.equals("loadClass"));
        });
    }

    /** Hazelcast limits these waits. */
    private static DescribedPredicate<JavaMethodCall> waitsForMap() {
        return DescribedPredicate.describe(
                "wait for a map of Hazelcast",
                call -> call.getTargetOwner().isEquivalentTo(IMap.class)
                        && !call.getTarget().getRawReturnType().isAssignableTo(CompletionStage.class));
    }

    private static DescribedPredicate<JavaMethodCall> waits() {
        Map<Class<?>, List<String>> waiting = Map.ofEntries(
                Map.entry(FairShareGate.Ticket.class, List.of("await")),
                Map.entry(Thread.class, List.of("sleep", "join")),
                Map.entry(Object.class, List.of("wait")),
                Map.entry(Future.class, List.of("get", "join")),
                Map.entry(CountDownLatch.class, List.of("await")),
                Map.entry(CyclicBarrier.class, List.of("await")),
                Map.entry(Condition.class, List.of("await", "awaitUninterruptibly")),
                Map.entry(Semaphore.class, List.of("acquire", "acquireUninterruptibly")),
                Map.entry(BlockingQueue.class, List.of("take", "put")),
                Map.entry(ExecutorService.class, List.of("awaitTermination", "invokeAll", "invokeAny", "close")),
                Map.entry(ElasticExecutor.class, List.of("await")));
        return DescribedPredicate.describe(
                "wait",
                call -> waiting.entrySet().stream()
                        .anyMatch(each ->
                                each.getValue().contains(call.getTarget().getName())
                                        && (each.getKey() == Object.class
                                                ? call.getTarget().getOwner().isEquivalentTo(Object.class)
                                                : call.getTargetOwner().isAssignableTo(each.getKey()))));
    }
}
