package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringValueResolver;

/** Reads the times in the annotation of a class, and resolves their placeholders. */
record IdleTimes(Class<?> childClass, StringValueResolver placeholders) {

    Optional<Duration> passivateAfter() {
        return read("passivateAfter", ChildClass.Declared::passivateAfter, ChildSpec::passivateAfter);
    }

    Optional<Duration> expireAfter() {
        return read("expireAfter", ChildClass.Declared::expireAfter, ChildSpec::expireAfter);
    }

    /** Gives a description and an action for each time such as {@code 6M}, which Spring Boot reads as minutes. */
    void reportAmbiguous(BiConsumer<String, String> report) {
        ChildClass.Declared declared = ChildClass.of(childClass).declared();
        passivateAfter().ifPresent(valid -> reportAmbiguous("passivateAfter", declared.passivateAfter(), report));
        expireAfter().ifPresent(valid -> reportAmbiguous("expireAfter", declared.expireAfter(), report));
    }

    private void reportAmbiguous(String attribute, String written, BiConsumer<String, String> report) {
        String text = resolve(written);
        if (text.matches("\\+?\\d+M")) {
            report.accept(
                    attribute + " = \"" + written + "\" on " + childClass.getName() + " is ambiguous: '" + text
                            + "' looks like months, but means minutes.",
                    "Write " + text.replace('M', 'm') + " for minutes, or give months in days, such as 180d.");
        }
    }

    private String resolve(String written) {
        return Objects.toString(placeholders.resolveStringValue(written), "").strip();
    }

    private Optional<Duration> read(
            String attribute, Function<ChildClass.Declared, String> value, BiConsumer<ChildSpec, Duration> check) {
        ChildClass.Declared declared = ChildClass.of(childClass).declared();
        String written = value.apply(declared);
        try {
            String text = resolve(written);
            if (text.isEmpty()) {
                return Optional.empty();
            }
            if (Character.isDigit(text.charAt(text.length() - 1))) {
                throw new IllegalArgumentException("'" + text + "' has no unit");
            }
            Duration time = DurationStyle.detectAndParse(text);
            check.accept(ChildSpec.of(childClass.getName()), time);
            return Optional.of(time);
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    declared.annotation() + "(" + attribute + " = \"" + written + "\") on " + childClass.getName()
                            + " is not valid: " + e.getMessage() + ".",
                    "Write a positive time with its unit, such as 2m or 30d, and set the property of each placeholder.",
                    e);
        }
    }
}
