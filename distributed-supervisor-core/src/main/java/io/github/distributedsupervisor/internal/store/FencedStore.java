package io.github.distributedsupervisor.internal.store;

/**
 * A store that changes only while the database lists its node as active. The statement that saves or deletes a record
 * also checks this, and its result is {@link WriteResult#REFUSED} otherwise.
 */
public interface FencedStore extends BatchStore {}
