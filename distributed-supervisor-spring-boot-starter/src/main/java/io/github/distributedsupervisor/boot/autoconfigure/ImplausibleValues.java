package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/** Warns of values that probably mean something else than their author thinks. The values keep their meaning. */
final class ImplausibleValues implements BindHandler {

    private static final Logger LOGGER = LogText.logger(ImplausibleValues.class);
    private static final Pattern AMOUNT = Pattern.compile("\\+?([1-9][0-9]*)([a-zA-Z]*)");
    private static final Pattern YAML_WORD = Pattern.compile("[^\\s,\\]}&*!][^\\s,\\]}]*");
    private static final String WITHOUT_DEFAULT = "60s";
    private static final String USUAL_TIMEOUT = "5s";
    private static final DataSize SMALL = DataSize.ofKilobytes(1);

    private final Environment environment;

    private ImplausibleValues(Environment environment) {
        this.environment = environment;
    }

    static void warn(Environment environment) {
        SupervisorProperties.bind(environment, new ImplausibleValues(environment));
    }

    @Override
    public Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        ConfigurationProperty property = context.getConfigurationProperty();
        if (property == null || !property.getName().equals(name)) {
            return result;
        }
        String text = environment.resolvePlaceholders(property.getValue().toString());
        Matcher amount = AMOUNT.matcher(text.strip());
        if (result instanceof Duration duration && amount.matches()) {
            meant(duration, amount.group(1), amount.group(2), usual(name, target))
                    .ifPresent(meant -> warn(name, text, amount.group(2).isEmpty() ? "milliseconds" : "", meant));
        } else if (result instanceof DataSize size && amount.matches()) {
            if (amount.group(2).isEmpty() && size.compareTo(SMALL) <= 0) {
                warn(name, text, "bytes", amount.group(1) + "MB");
            }
        } else if (result instanceof String && !(property.getValue() instanceof CharSequence)) {
            writtenInFile(property.getOrigin())
                    .filter(written -> !written.equals(text))
                    .ifPresent(written -> LOGGER.warn(
                            "The property '{}' is '{}', because YAML has converted it. Write \"{}\" with the quotes to"
                                    + " keep the text.",
                            name,
                            text,
                            written));
        }
        return result;
    }

    /** The defaults of two timeouts outlast a failover or a drain, so the values that people choose are much shorter. */
    private static String usual(ConfigurationPropertyName name, Bindable<?> target) {
        if (name.getLastElement(ConfigurationPropertyName.Form.UNIFORM).matches("(call|shutdown)timeout")) {
            return USUAL_TIMEOUT;
        }
        DefaultValue declared = target.getAnnotation(DefaultValue.class);
        return declared == null ? WITHOUT_DEFAULT : declared.value()[0];
    }

    private static void warn(ConfigurationPropertyName name, String text, String unit, String meant) {
        LOGGER.warn(
                "The property '{}' is '{}', which {}. Did you mean '{}'?",
                name,
                text,
                unit.isEmpty() ? "is far from its default" : "means " + text + " " + unit,
                meant);
    }

    /** Returns the same number with another unit, if the duration is far from the default of its property. */
    private static Optional<String> meant(Duration duration, String number, String unit, String usualText) {
        Duration usual = DurationStyle.SIMPLE.parse(usualText);
        boolean tooShort = unit.isEmpty()
                ? duration.compareTo(usual.dividedBy(10)) < 0
                : unit.matches("(?i)[mun]s") && duration.compareTo(usual.dividedBy(100)) < 0;
        if (tooShort) {
            // 10 for a default of ten minutes means minutes, 600 means seconds
            return Optional.of(number + (usualText.endsWith("m") && number.length() <= 2 ? "m" : "s"));
        }
        boolean tooLong =
                unit.matches("(?i)[sm]") && number.length() >= 3 && duration.compareTo(usual.multipliedBy(500)) >= 0;
        return tooLong ? Optional.of(number + "ms") : Optional.empty();
    }

    /** Reads a value again from its file, because the property has only what YAML made of it. */
    private static Optional<String> writtenInFile(@Nullable Origin origin) {
        Origin inner = origin instanceof OriginProvider wrapper ? wrapper.getOrigin() : origin;
        if (!(inner instanceof TextResourceOrigin file) || file.getResource() == null || file.getLocation() == null) {
            return Optional.empty();
        }
        int column = file.getLocation().getColumn();
        try {
            return file.getResource()
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .skip(file.getLocation().getLine())
                    .findFirst()
                    .filter(line -> column < line.length())
                    .map(line -> YAML_WORD.matcher(line.substring(column)))
                    .filter(Matcher::lookingAt)
                    .map(Matcher::group);
        } catch (IOException e) {
            LOGGER.debug("Cannot read {} again", file, e);
            return Optional.empty();
        }
    }
}
