package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.internal.support.ClassFile;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the fields that get an unmodifiable collection, such as {@code List.of("kg")}, which their type does not show. */
final class UnmodifiableFields {

    private static final int PUTFIELD = 0xb5;
    private static final int INVOKESTATIC = 0xb8;
    private static final int INVOKEINTERFACE = 0xb9;

    private static final Pattern FACTORIES = Pattern.compile("java\\.util\\.((List|Set|Map)\\.(of|ofEntries|copyOf)"
            + "|Collections\\.(unmodifiable|empty|singleton)\\w*|stream\\.Stream\\.toList)"
            + "|kotlin\\.collections\\.\\w+\\.((list|set|map)Of|(empty|to)(List|Set|Map))");

    private UnmodifiableFields() {}

    /** Whether each assignment of a final field directly follows the call of such a factory method. */
    static boolean include(Field field) {
        List<Boolean> assignments = new ArrayList<>();
        ClassFile.of(field.getDeclaringClass())
                .ifPresent(file -> file.code().values().forEach(code -> {
                    for (int i = 0; i + 2 < code.length; i++) {
                        if (targetAt(file, code, i, PUTFIELD)
                                .equals(field.getDeclaringClass().getName() + "." + field.getName())) {
                            String call = targetAt(file, code, i - 3, INVOKESTATIC)
                                    + targetAt(file, code, i - 5, INVOKEINTERFACE);
                            assignments.add(FACTORIES.matcher(call).matches());
                        }
                    }
                }));
        return !assignments.isEmpty() && !assignments.contains(false);
    }

    /** The qualified name of the member to which an instruction refers; empty if there is no such instruction here. */
    private static String targetAt(ClassFile file, byte[] code, int at, int instruction) {
        ClassFile.Member member = at >= 0 && (code[at] & 0xFF) == instruction
                ? file.member(((code[at + 1] & 0xFF) << 8) | (code[at + 2] & 0xFF))
                : null;
        return member == null ? "" : member.owner() + "." + member.name();
    }
}
