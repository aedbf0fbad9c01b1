package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.Defaults;

/**
 * What depends on the {@link Defaults}, after explicit settings have been applied.
 *
 * @param defaults the chosen version, which decides what has no setting of its own
 * @param methodsUseDrainTime whether a drain waits for the running method of a child that has no shutdown of its own
 * @param applyDeclarations whether children follow the declarations and templates on which all nodes agree
 * @param expireCasts whether a cast that waits in a mailbox for too long is dropped
 * @param strictValues whether a value that would arrive changed is refused
 */
public record Behaviour(
        Defaults defaults,
        boolean methodsUseDrainTime,
        boolean applyDeclarations,
        boolean expireCasts,
        boolean strictValues) {

    public static final Behaviour NOW = of(Defaults.V0_6);

    public static Behaviour of(Defaults defaults) {
        return switch (defaults) {
            case V0_2 -> new Behaviour(defaults, false, false, true, false);
            case V0_3, V0_4, V0_5, V0_6 -> new Behaviour(defaults, true, true, false, true);
        };
    }
}
