package io.github.distributedsupervisor.internal.support;

/** The formats in which the default codec writes values. */
public final class ValueFormat {

    /** The newest format that this version reads. */
    public static final int NEWEST = 7;

    private ValueFormat() {}
}
