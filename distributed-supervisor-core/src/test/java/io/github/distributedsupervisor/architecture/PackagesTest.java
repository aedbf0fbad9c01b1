package io.github.distributedsupervisor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each package below {@code internal} uses only the packages that are listed here for it. */
class PackagesTest {

    private static final String INTERNAL = "io.github.distributedsupervisor.internal.";

    enum InternalPackage {
        SUPPORT,
        TURN_CLASSES(SUPPORT),
        TURN_TRANSACTIONS(SUPPORT),
        BRIDGE(SUPPORT, TURN_TRANSACTIONS),
        RECORDS(SUPPORT, TURN_TRANSACTIONS, BRIDGE),
        TIME(SUPPORT, RECORDS),
        CODEC(SUPPORT, BRIDGE, RECORDS),
        PLACEMENT_DECISIONS(SUPPORT, RECORDS, TIME),
        CALLS_CONTENT(SUPPORT, BRIDGE),
        TOPICS(SUPPORT, BRIDGE, CALLS_CONTENT),
        TURN_RULES(SUPPORT, TURN_CLASSES, TURN_TRANSACTIONS, BRIDGE, CALLS_CONTENT),
        TURN_MAILBOX(SUPPORT, BRIDGE, CALLS_CONTENT),
        TURN_HOSTING(SUPPORT, TURN_CLASSES, BRIDGE, RECORDS, CALLS_CONTENT, TURN_RULES),
        TURN_INSTANCE(SUPPORT, TURN_CLASSES, BRIDGE, CALLS_CONTENT, TURN_RULES, TURN_MAILBOX, TURN_HOSTING),
        TURN_STATE(
                SUPPORT,
                TURN_CLASSES,
                TURN_TRANSACTIONS,
                BRIDGE,
                RECORDS,
                CODEC,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_INSTANCE),
        TURN(
                SUPPORT,
                TURN_CLASSES,
                TURN_TRANSACTIONS,
                BRIDGE,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_INSTANCE,
                TURN_STATE,
                TOPICS),
        TURN_WORK(
                SUPPORT,
                TURN_TRANSACTIONS,
                BRIDGE,
                RECORDS,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_INSTANCE,
                TURN_STATE,
                TURN),
        TURN_PROCESS(
                SUPPORT,
                TURN_CLASSES,
                TURN_TRANSACTIONS,
                BRIDGE,
                RECORDS,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_INSTANCE,
                TURN_STATE,
                TURN,
                TURN_WORK,
                TOPICS),
        STREAMS(SUPPORT, CALLS_CONTENT, TURN_HOSTING, TURN_WORK),
        PRESENCE(SUPPORT, TURN_CLASSES, BRIDGE, CALLS_CONTENT, TURN_MAILBOX, TURN_HOSTING, TURN_WORK, TURN_PROCESS),
        TRANSPORT(SUPPORT, RECORDS, PLACEMENT_DECISIONS, CALLS_CONTENT, STREAMS),
        CLUSTER(SUPPORT, RECORDS, TIME, PLACEMENT_DECISIONS, TRANSPORT),
        CLUSTER_DATABASE(SUPPORT, RECORDS, TIME, PLACEMENT_DECISIONS, TRANSPORT, CLUSTER),
        CLUSTER_MAJORITY(SUPPORT, TIME, PLACEMENT_DECISIONS, TRANSPORT, CLUSTER),
        RECORDS_ROWS(SUPPORT, TURN_TRANSACTIONS, BRIDGE, RECORDS, PLACEMENT_DECISIONS, TRANSPORT, CLUSTER),
        RECORDS_MAP(SUPPORT, RECORDS),
        HOST(
                SUPPORT,
                TURN_CLASSES,
                TURN_TRANSACTIONS,
                BRIDGE,
                RECORDS,
                TIME,
                PLACEMENT_DECISIONS,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TRANSPORT,
                CLUSTER),
        LINKED(
                SUPPORT,
                TURN_CLASSES,
                BRIDGE,
                RECORDS,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_WORK,
                TURN_PROCESS,
                PRESENCE,
                HOST),
        PLACEMENT(
                SUPPORT,
                RECORDS,
                TIME,
                CODEC,
                PLACEMENT_DECISIONS,
                CALLS_CONTENT,
                TURN_MAILBOX,
                TRANSPORT,
                CLUSTER,
                HOST),
        CALLS(
                SUPPORT,
                TURN_CLASSES,
                BRIDGE,
                RECORDS,
                PLACEMENT_DECISIONS,
                CALLS_CONTENT,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_STATE,
                STREAMS,
                PRESENCE,
                TOPICS,
                TRANSPORT,
                CLUSTER,
                HOST),
        DELIVERY(
                SUPPORT,
                TURN_CLASSES,
                TURN_TRANSACTIONS,
                BRIDGE,
                RECORDS,
                PLACEMENT_DECISIONS,
                CALLS_CONTENT,
                TURN_RULES,
                TURN_HOSTING,
                TURN,
                TRANSPORT,
                CLUSTER,
                HOST,
                CALLS),
        NODE(
                SUPPORT,
                TURN_CLASSES,
                BRIDGE,
                RECORDS,
                TIME,
                CODEC,
                PLACEMENT_DECISIONS,
                CALLS_CONTENT,
                TURN_MAILBOX,
                TURN_HOSTING,
                TURN_WORK,
                TURN_PROCESS,
                STREAMS,
                PRESENCE,
                LINKED,
                TOPICS,
                TRANSPORT,
                CLUSTER,
                CLUSTER_DATABASE,
                CLUSTER_MAJORITY,
                RECORDS_ROWS,
                RECORDS_MAP,
                HOST,
                PLACEMENT,
                CALLS,
                DELIVERY);

        private final Set<String> mayUse;

        InternalPackage(InternalPackage... others) {
            mayUse = Stream.of(others).map(InternalPackage::packageName).collect(Collectors.toSet());
        }

        String packageName() {
            return INTERNAL + name().toLowerCase().replace('_', '.');
        }

        Stream<JavaClass> used(JavaClasses classes) {
            return classes.stream()
                    .filter(type -> type.getPackageName().equals(packageName()))
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType());
        }

        /** The names of the internal packages that this package uses, but must not use. */
        Set<String> forbidden(JavaClasses classes) {
            return used(classes)
                    .map(JavaClass::getPackageName)
                    .filter(used -> (used + ".").startsWith(INTERNAL))
                    .filter(used -> !used.equals(packageName()) && !mayUse.contains(used))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.github.distributedsupervisor");

    @ParameterizedTest
    @EnumSource
    void packageUsesOnlyAllowedPackages(InternalPackage internalPackage) {
        assertThat(internalPackage.forbidden(CORE)).isEmpty();
    }

    @Test
    void everyInternalClassIsInAListedPackage() {
        assertThat(CORE.stream().map(JavaClass::getPackageName).filter(name -> (name + ".").startsWith(INTERNAL)))
                .containsOnly(Stream.of(InternalPackage.values())
                        .map(InternalPackage::packageName)
                        .toArray(String[]::new));
    }

    /** Only the assembly chooses a mode, so a reader of the database set-up can skip the others. */
    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_MAJORITY", "RECORDS_MAP"})
    void recommendedSetUpDoesNotUse(InternalPackage other) {
        assertThat(usersOf(other)).isSubsetOf(InternalPackage.NODE);
    }

    @ParameterizedTest
    @EnumSource(names = {"HOST", "PLACEMENT", "CALLS", "DELIVERY"})
    void doesNotKnowWhereRecordsAreKept(InternalPackage user) {
        assertThat(user.used(CORE)).noneMatch(PackagesTest::keepsRecords);
    }

    @Test
    void onlyTheAssemblyOfANodeKnowsWhereRecordsAreKept() {
        assertThat(CORE.stream()
                        .filter(type -> type.getPackageName().equals(InternalPackage.NODE.packageName()))
                        .filter(type -> type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(dependency -> keepsRecords(dependency.getTargetClass())))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")))
                .containsOnly(
                        "ClusterAssembly",
                        "CoordinatorAssembly",
                        "NodePlan",
                        "RowLinks",
                        "SenderAssembly",
                        "SetUpAssembly",
                        "SupervisorAssembly");
    }

    /** Stored failures and the replies to other nodes have these names. */
    @Test
    void exceptionsOfTransactionsKeepTheirNames() {
        assertThat(CORE.stream()
                        .filter(type -> type.isAssignableTo(Exception.class))
                        .filter(type -> type.getPackageName().equals(INTERNAL + "turn.transactions"))
                        .map(JavaClass::getSimpleName))
                .contains(
                        "BrokenTransactionException",
                        "NotCommittedException",
                        "SeparateSqlException",
                        "UnknownCommitException",
                        "WorkInterruptedException");
    }

    private static boolean keepsRecords(JavaClass type) {
        return type.getName().matches(".*internal\\.records\\.([a-z]+\\..*|Records)");
    }

    private static Stream<InternalPackage> usersOf(InternalPackage used) {
        return Stream.of(InternalPackage.values())
                .filter(user -> user != used)
                .filter(user ->
                        user.used(CORE).anyMatch(type -> type.getPackageName().equals(used.packageName())));
    }

    @Test
    void ruleDetectsEveryForbiddenPackage(@TempDir Path folder) throws IOException {
        JavaClasses planted = plantClassesThatUseAllPackages(folder);

        assertThat(InternalPackage.values())
                .allSatisfy(each -> assertThat(each.forbidden(planted))
                        .containsExactlyInAnyOrderElementsOf(Stream.of(InternalPackage.values())
                                .filter(other -> other != each)
                                .map(InternalPackage::packageName)
                                .filter(other -> !each.mayUse.contains(other))
                                .toList()));
    }

    private static JavaClasses plantClassesThatUseAllPackages(Path folder) throws IOException {
        String fields = Stream.of(InternalPackage.values())
                .map(used -> used.packageName() + ".Planted " + used + ";")
                .collect(Collectors.joining());
        List<String> arguments =
                Stream.of("-d", folder.toString(), "-proc:none").collect(Collectors.toList());
        for (InternalPackage each : InternalPackage.values()) {
            String name = each.packageName();
            arguments.add(
                    source(folder, name, "Planted", "package " + name + "; public class Planted {" + fields + "}"));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return new ClassFileImporter().importPath(folder);
    }

    private static String source(Path folder, String packageName, String type, String text) throws IOException {
        Path file =
                Files.createDirectories(folder.resolve("src-" + packageName)).resolve(type + ".java");
        return Files.writeString(file, text).toString();
    }
}
