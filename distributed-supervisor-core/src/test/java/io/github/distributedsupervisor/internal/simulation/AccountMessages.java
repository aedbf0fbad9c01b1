package io.github.distributedsupervisor.internal.simulation;

/** The durable messages of a transactional {@link Account}. */
interface AccountMessages {

    /** Takes a turn for the message with this number of the {@link MessageReferee}. */
    void receive(int number);
}
