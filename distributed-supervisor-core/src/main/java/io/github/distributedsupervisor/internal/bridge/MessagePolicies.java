package io.github.distributedsupervisor.internal.bridge;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The policy of each type of receivers. */
public record MessagePolicies(MessagePolicy usual, Map<String, MessagePolicy.Overrides> types) {

    public static final MessagePolicies USUAL = new MessagePolicies(MessagePolicy.USUAL, Map.of());

    private static final Pattern PUNCTUATION = Pattern.compile("[^A-Za-z0-9]");

    public MessagePolicies {
        for (Map.Entry<String, MessagePolicy.Overrides> type : types.entrySet()) {
            try {
                usual.with(type.getValue());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("messages.types." + type.getKey() + "." + e.getMessage(), e);
            }
        }
    }

    public MessagePolicy of(String type) {
        return overridesOf(type).map(usual::with).orElse(usual);
    }

    public Optional<MessagePolicy.Overrides> overridesOf(String type) {
        return types.isEmpty() || types.containsKey(type)
                ? Optional.ofNullable(types.get(type))
                : types.keySet().stream()
                        .filter(key -> names(key, type))
                        .findFirst()
                        .map(types::get);
    }

    /** An environment variable has neither the case nor the punctuation of a type. */
    public static boolean names(String key, String type) {
        return key.equals(type)
                || key.equalsIgnoreCase(PUNCTUATION.matcher(type).replaceAll(""));
    }
}
