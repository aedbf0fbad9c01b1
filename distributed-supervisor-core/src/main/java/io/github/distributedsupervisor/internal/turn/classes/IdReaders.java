package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.internal.support.ClassFile;
import io.github.distributedsupervisor.internal.support.ClassFile.Member;
import io.github.distributedsupervisor.internal.support.ClassFile.Use;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tells from the code of an entity which methods read its id: directly, through its other methods or from a field. */
public final class IdReaders {

    private static final Set<String> SOURCES = Set.of(ChildContext.class.getName(), ChildRef.class.getName());

    /** The entity, its superclasses and its interfaces by name, in the order in which a method is looked up. */
    private final Map<String, ClassFile> files = new LinkedHashMap<>();

    private final boolean withTenant;

    /** @param withTenant whether only the name with the tenant counts, because each tenant has an entity with that id */
    public IdReaders(Class<?> entity, boolean withTenant) {
        this.withTenant = withTenant;
        Stream.concat(
                        DataTypes.withSuperclasses(entity),
                        Stream.of(entity.getMethods())
                                .map(Method::getDeclaringClass)
                                .filter(Class::isInterface)
                                .distinct())
                .forEach(type -> ClassFile.of(type).ifPresent(file -> files.put(type.getName(), file)));
    }

    /** A method whose code is not available counts too. */
    public boolean include(Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (owner == Object.class) {
            return false;
        }
        return ClassFile.of(owner)
                .map(file -> anyReadsId(file.uses(LaterAssignments.signatureOf(method)), new HashSet<>()))
                .orElse(true);
    }

    private boolean anyReadsId(List<Use> uses, Set<Use> seen) {
        return uses.stream().anyMatch(use -> seen.add(use) && readsId(use, seen));
    }

    private boolean readsId(Use use, Set<Use> seen) {
        Member member = use.member();
        if (!files.containsKey(member.owner())) {
            return SOURCES.contains(member.owner()) && (member.name().equals("nameWithTenant") || isId(member));
        }
        if (use.instruction() == ClassFile.GETFIELD) {
            return isId(member)
                    || files.values().stream()
                            .anyMatch(file -> file.code().keySet().stream()
                                    .anyMatch(method -> assignsId(file.uses(method), member.name(), seen)));
        }
        String method = member.name() + member.descriptor();
        return files.entrySet().stream()
                .dropWhile(each -> use.instruction() == ClassFile.INVOKESPECIAL
                        && !each.getKey().equals(member.owner()))
                .map(Map.Entry::getValue)
                .filter(file -> file.code().containsKey(method))
                .limit(1)
                .anyMatch(file -> anyReadsId(file.uses(method), seen));
    }

    private boolean isId(Member member) {
        return !withTenant && member.name().equals("id");
    }

    /** Whether the code reads the id between an assignment of the field and the assignment before that. */
    private boolean assignsId(List<Use> uses, String field, Set<Use> seen) {
        int from = 0;
        for (int i = 0; i < uses.size(); i++) {
            if (uses.get(i).instruction() == ClassFile.PUTFIELD) {
                if (uses.get(i).member().name().equals(field) && anyReadsId(uses.subList(from, i), seen)) {
                    return true;
                }
                from = i + 1;
            }
        }
        return false;
    }
}
