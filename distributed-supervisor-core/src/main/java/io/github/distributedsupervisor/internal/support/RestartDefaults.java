package io.github.distributedsupervisor.internal.support;

/** The defaults for restarts, as plain numbers, so that the starter can name them in the annotations of its properties. */
public final class RestartDefaults {

    public static final int MAX_RESTARTS = 10;
    public static final int WITHIN_MINUTES = 10;
    public static final int INITIAL_SECONDS = 1;
    public static final int MULTIPLIER = 2;
    public static final int MAX_MINUTES = 5;
    public static final int JITTER = 0;
    public static final int RESET_AFTER_MINUTES = 1;

    private RestartDefaults() {}
}
