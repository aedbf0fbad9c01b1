package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.internal.support.ClassFile;
import io.github.distributedsupervisor.internal.support.ClassFile.Member;
import io.github.distributedsupervisor.internal.support.ClassFile.Use;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from the code of a class what a final field gets, which its declared type does not show. */
final class AssignedValues {

    private static final int ARETURN = 0xb0;

    private static final Pattern UNMODIFIABLE = Pattern.compile("java\\.util\\.((List|Set|Map)\\.(of|ofEntries|copyOf)"
            + "|Collections\\.(unmodifiable|empty|singleton)\\w*|stream\\.Stream\\.toList)"
            + "|kotlin\\.collections\\.\\w+\\.((list|set|map)Of|(empty|to)(List|Set|Map))");

    private static final Pattern CONTAINERS = Pattern.compile(
            "\\[.*|java\\.lang\\.StringBu\\w+|java\\.util\\."
                    + "(concurrent\\.atomic\\..*|(concurrent\\.)?\\w*(Collection|List|Set|Map|Queue|Deque|Iterator|Statistics))");

    /** An array or a class in the descriptor of a method. */
    private static final Pattern PARAMETER = Pattern.compile("(\\[)|L([^;]+);");

    private final Class<?> owner;

    /** The instructions whose results the field gets. */
    private final List<Use> sources = new ArrayList<>();

    private int assignments;

    AssignedValues(Field field) {
        this.owner = field.getDeclaringClass();
        ClassFile.of(owner).ifPresent(file -> file.code().keySet().forEach(method -> read(field, file.uses(method))));
    }

    private void read(Field field, List<Use> uses) {
        for (Use use : uses) {
            if (use.instruction() == ClassFile.PUTFIELD
                    && use.member().owner().equals(owner.getName())
                    && use.member().name().equals(field.getName())) {
                assignments++;
                uses.stream().filter(each -> each.end() == use.start()).forEach(sources::add);
            }
        }
    }

    /** Whether the field always gets a collection such as {@code List.of("kg")}. */
    boolean areUnmodifiable() {
        return allMatch(member ->
                UNMODIFIABLE.matcher(member.owner() + "." + member.name()).matches());
    }

    /** Whether the field always gets a new object that is made without arguments. */
    boolean areMadeOfNothing() {
        return allMatch(member -> (member.name() + member.descriptor()).equals("<init>()V"));
    }

    private boolean allMatch(Predicate<Member> test) {
        return assignments > 0 && sources.stream().map(Use::member).filter(test).count() == assignments;
    }

    /**
     * Whether the field gets a new object that can change, or a lambda that captures one.
     *
     * @param isOwn tells by its name whether a class is of the application, so that its code is read
     * @param isGiven tells whether a captured object of a class has come from outside
     */
    boolean canChange(Predicate<String> isOwn, Predicate<String> isGiven) {
        return sources.stream()
                .flatMap(use -> use.instruction() == ClassFile.INVOKESTATIC
                        ? fileOf(use.member().owner(), isOwn).stream().flatMap(file -> resultsOf(file, use.member()))
                        : Stream.of(use))
                .flatMap(use -> classesOf(use, isGiven))
                .anyMatch(name -> isMutable(name, isOwn, new HashSet<>()));
    }

    private boolean isMutable(String name, Predicate<String> isOwn, Set<String> seen) {
        if (CONTAINERS.matcher(name).matches()) {
            return true;
        }
        ClassFile file = seen.add(name) ? fileOf(name, isOwn).orElse(null) : null;
        // Kotlin compiles a suspending lambda to a class whose fields serve a single call
        if (file == null || file.code().keySet().stream().anyMatch(method -> method.startsWith("invokeSuspend("))) {
            return false;
        }
        return file.code().keySet().stream()
                .anyMatch(method -> method.startsWith("<init>")
                        ? partsOf(file.uses(method), isOwn).anyMatch(part -> isMutable(part, isOwn, seen))
                        : file.uses(method).stream()
                                .anyMatch(use -> use.instruction() == ClassFile.PUTFIELD
                                        && use.member().owner().equals(name)));
    }

    /** The classes of the new objects that a constructor keeps, and the own classes whose constructors it calls. */
    private static Stream<String> partsOf(List<Use> uses, Predicate<String> isOwn) {
        return uses.stream()
                .filter(use -> use.member().name().equals("<init>"))
                .filter(use -> isOwn.test(use.member().owner())
                        || uses.stream()
                                .anyMatch(
                                        next -> next.start() == use.end() && next.instruction() == ClassFile.PUTFIELD))
                .map(use -> use.member().owner());
    }

    private Optional<ClassFile> fileOf(String name, Predicate<String> isOwn) {
        return isOwn.test(name) ? ClassFile.of(name, owner) : Optional.empty();
    }

    private static Stream<Use> resultsOf(ClassFile file, Member factory) {
        String method = factory.name() + factory.descriptor();
        byte[] code = file.code().getOrDefault(method, new byte[0]);
        return file.uses(method).stream().filter(use -> use.end() < code.length && (code[use.end()] & 0xFF) == ARETURN);
    }

    private static Stream<String> classesOf(Use use, Predicate<String> isGiven) {
        Member member = use.member();
        if (use.instruction() != ClassFile.INVOKEDYNAMIC) {
            return member.name().equals("<init>") ? Stream.of(member.owner()) : Stream.empty();
        }
        return PARAMETER
                .matcher(member.descriptor().substring(0, member.descriptor().indexOf(')')))
                .results()
                .map(found ->
                        found.group(1) != null ? found.group() : found.group(2).replace('/', '.'))
                .filter(isGiven.negate());
    }
}
