package io.github.distributedsupervisor.boot;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    @Test
    void usesOnlyThePublicTypesOfCore() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".internal..")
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

    @Test
    void limitsPageListsClassesThatWaitOrQueue() throws IOException {
        String page = Files.readString(Path.of("../docs/limits.md"));
        List<String> places = STARTER.stream()
                .flatMap(type -> type.getCodeUnitCallsFromSelf().stream())
                .filter(call -> waits(call.getTarget()) || makesQueue(call))
                .map(call -> '`' + outermost(call.getOriginOwner()).getSimpleName() + '`')
                .toList();

        assertThat(places)
                .as("waits and queues; describe a new one in docs/limits.md, then count it here")
                .allMatch(page::contains)
                .hasSize(7);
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
