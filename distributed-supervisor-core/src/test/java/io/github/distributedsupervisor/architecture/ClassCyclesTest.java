package io.github.distributedsupervisor.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes of the listed packages can be read one after the other, because they do not use each other in a circle. */
class ClassCyclesTest {

    private static final String INTERNAL = "io.github.distributedsupervisor.internal.";

    @ParameterizedTest
    @ValueSource(strings = {"host", "turn"})
    void topLevelClassesFormNoCycle(String internalPackage) {
        slices().assignedFrom(new TopLevelClasses(INTERNAL + internalPackage))
                .should()
                .beFreeOfCycles()
                // two interfaces: that of a process, and that of its callbacks
                .ignoreDependency(RunningChild.class, ProcessOwner.class)
                .check(classesOf(internalPackage));
    }

    @Test
    void onlyChildLifeChangesTheStageOfAChild() {
        assertThat(classesOf("host").get(HostedChild.class).getMethods().stream()
                        .filter(method -> method.getFieldAccesses().stream()
                                        .anyMatch(access -> access.getName().equals("stage")
                                                && access.getAccessType() == AccessType.SET)
                                || method.getMethodCallsFromSelf().stream()
                                        .anyMatch(call -> call.getName().equals("move")))
                        .flatMap(method -> method.getAccessesToSelf().stream())
                        .map(access -> access.getOriginOwner().getSimpleName()))
                .containsOnly("HostedChild", "ChildLife");
    }

    private static JavaClasses classesOf(String internalPackage) {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(INTERNAL + internalPackage);
    }

    /** One slice for each top-level class of a package and its parts, with its nested classes. */
    private record TopLevelClasses(String packageName) implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return (type.getPackageName() + ".").startsWith(packageName + ".")
                            && !type.getPackageName().equals(INTERNAL + "turn.classes")
                    ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the top-level classes of " + packageName;
        }
    }
}
