package io.github.distributedsupervisor.internal.child;

/** What kind of exception has ended an instance. */
public enum Crash {
    /** Any that is not listed below. */
    PLAIN,
    /** A failed commit that counts like any crash. */
    FAILED_COMMIT,
    /** The failed commit of a message, whose changes were taken back. Its sender may be to blame, so it does not count. */
    TAKEN_BACK,
    /** A method has asked for a repetition after it had changed the state, which was taken back. It does not count. */
    PUT_OFF;

    /** Whether it counts towards a quarantine. */
    public boolean counts() {
        return this == PLAIN || this == FAILED_COMMIT;
    }
}
