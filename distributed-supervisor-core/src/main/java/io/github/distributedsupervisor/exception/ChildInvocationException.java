package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * The child threw an exception while it handled a call. The original exception is available as text, because the caller
 * may not have its class. If it was an answer and can be sent, a copy of it is the cause.
 */
public final class ChildInvocationException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String child;
    private final String remoteType;
    private final String remoteMessage;
    private final String remoteStack;
    private final boolean crashed;

    /**
     * Creates an exception from the exception of the child.
     *
     * @param child the child's name
     * @param remoteType the class of the exception
     * @param remoteMessage its message
     * @param remoteStack its stack trace
     * @param crashed true when the child crashed; false when the exception was an answer
     */
    public ChildInvocationException(
            String child, String remoteType, String remoteMessage, String remoteStack, boolean crashed) {
        this(child, remoteType, remoteMessage, remoteStack, crashed, "");
    }

    /**
     * Creates an exception from the exception of the child, with an explanation.
     *
     * @param child the child's name
     * @param remoteType the class of the exception
     * @param remoteMessage its message
     * @param remoteStack its stack trace
     * @param crashed true when the child crashed; false when the exception was an answer
     * @param advice a sentence for the end of the message; may be empty
     */
    public ChildInvocationException(
            String child, String remoteType, String remoteMessage, String remoteStack, boolean crashed, String advice) {
        super("child '" + child + "' " + (crashed ? "crashed with " : "answered with ") + remoteType + ": "
                + remoteMessage + (advice.isEmpty() ? "" : ". " + advice));
        this.child = child;
        this.remoteType = remoteType;
        this.remoteMessage = remoteMessage;
        this.remoteStack = remoteStack;
        this.crashed = crashed;
    }

    /**
     * The child's name.
     *
     * @return the name
     */
    public String child() {
        return child;
    }

    /**
     * The class of the child's exception.
     *
     * @return the class name
     */
    public String remoteType() {
        return remoteType;
    }

    /**
     * The message of the child's exception.
     *
     * @return the message
     */
    public String remoteMessage() {
        return remoteMessage;
    }

    /**
     * The stack trace of the child's exception.
     *
     * @return several lines
     */
    public String remoteStack() {
        return remoteStack;
    }

    /**
     * Whether the child crashed.
     *
     * @return false when the exception was an answer and the child keeps running
     */
    public boolean crashed() {
        return crashed;
    }
}
