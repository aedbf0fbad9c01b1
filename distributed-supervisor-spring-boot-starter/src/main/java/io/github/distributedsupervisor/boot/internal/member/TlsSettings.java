package io.github.distributedsupervisor.boot.internal.member;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.PropertyNames;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Finds settings that were meant to protect the members, but do not. */
final class TlsSettings {

    static final String BUNDLE = "distributed-supervisor.cluster.ssl.bundle";

    private static final String REQUIRED = "distributed-supervisor.cluster.ssl.required";
    private static final Logger LOGGER = LogText.logger(TlsSettings.class);

    private TlsSettings() {}

    /** Returns whether a bundle is named. Throws an exception if none is, although TLS is required. */
    static boolean check(Environment environment) {
        Binder binder = Binder.get(environment);
        if (StringUtils.hasText(binder.bind(BUNDLE, String.class).orElse(""))) {
            if (binder.bind(AllowedNames.PROPERTY, Bindable.listOf(String.class))
                    .map(names -> names.stream().allMatch(String::isBlank))
                    .orElseGet(() -> false)) {
                LOGGER.warn(
                        "{} is empty, so every certificate that the bundle trusts makes a member.",
                        AllowedNames.PROPERTY);
            }
            return true;
        }
        Optional<String> cause = causeOfMissingBundle(environment);
        if (binder.bind(REQUIRED, Boolean.class).orElseGet(() -> false)) {
            throw new InvalidSupervisorSetupException(
                    REQUIRED + " is true, but " + cause.orElse(BUNDLE + " is not set") + ".",
                    "Set " + BUNDLE + " to the name of an SSL bundle. " + ClusterTls.SEE);
        }
        if (cause.isPresent() && !binder.bind(REQUIRED, Boolean.class).isBound()) {
            LOGGER.warn(
                    "This node starts without TLS, because {}. Set {} to true to refuse such a start, or to false if it is intended.",
                    cause.get(),
                    REQUIRED);
        }
        return false;
    }

    private static Optional<String> causeOfMissingBundle(Environment environment) {
        List<String> similar = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty empty = source.getConfigurationProperty(ConfigurationPropertyName.of(BUNDLE));
            if (empty != null) {
                return Optional.of(BUNDLE + " is empty ('" + empty.getValue() + "'"
                        + (empty.getOrigin() == null ? "" : " in " + empty.getOrigin()) + ")");
            }
            if (source instanceof IterableConfigurationPropertySource names) {
                names.stream()
                        .map(Object::toString)
                        .filter(TlsSettings::asksForTls)
                        .forEach(similar::add);
            }
        }
        return similar.isEmpty()
                ? Optional.empty()
                : Optional.of(BUNDLE + " is not set, only " + String.join(" and ", similar));
    }

    private static boolean asksForTls(String property) {
        List<String> words =
                PropertyNames.split(property).map(PropertyNames.Prefixed::words).orElse(List.of());
        if (words.isEmpty()) {
            return false;
        }
        Optional<String> known = PropertyNames.of(words, Set.of());
        if (known.isPresent()) {
            return known.get().equals(BUNDLE) || known.get().startsWith(AllowedNames.PROPERTY);
        }
        return words.stream()
                        .anyMatch(word -> word.startsWith("ssl") || word.startsWith("tls") || word.startsWith("bundle"))
                || PropertyNames.nearest(words).filter(BUNDLE::equals).isPresent();
    }
}
