package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.internal.support.FormerNames;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/** All names of the parts of a request: first today's, then those in earlier versions of the application. */
record Names(MessageCodec codec) {

    List<String> ofClass(String binaryName) {
        List<String> names = new ArrayList<>(List.of(binaryName));
        if (codec instanceof FormerNames renames) {
            names.addAll(renames.formerNamesOf(binaryName));
        }
        return names;
    }

    List<String> simpleOf(Class<?> type) {
        List<String> names = new ArrayList<>(List.of(type.getSimpleName()));
        ofClass(type.getName()).stream()
                .skip(1)
                .map(name -> name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1))
                .forEach(names::add);
        return names.stream().distinct().toList();
    }

    List<String> of(Class<?> type, Field field) {
        List<String> names = new ArrayList<>(List.of(field.getName()));
        FormerName annotation = field.getAnnotation(FormerName.class);
        if (annotation != null) {
            names.addAll(List.of(annotation.value()));
        }
        if (codec instanceof FormerNames renames) {
            names.addAll(renames.formerNamesOf(type, field));
        }
        return names;
    }

    List<String> of(Enum<?> constant) {
        Class<?> type = constant.getDeclaringClass();
        try {
            return of(type, type.getField(constant.name()));
        } catch (NoSuchFieldException e) {
            return List.of(constant.name()); // an obfuscator has renamed its field
        }
    }
}
