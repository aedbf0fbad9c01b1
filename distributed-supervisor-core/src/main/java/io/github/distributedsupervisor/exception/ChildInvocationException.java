package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * The child threw an exception while it handled a call. The original exception is available as text, because the caller
 * may not have its class. If it was an answer and can be sent, a copy of it is the cause.
 *
 * <h2>What the caller catches</h2>
 *
 * <p>The caller gets a copy of the exception if it comes from an entity, if the method declares it, or if an
 * interceptor threw it. A future or {@code Mono} also gets checked exceptions. {@code throws Exception} declares only
 * checked ones. Otherwise the caller gets a {@code ChildInvocationException} with the class, message and stack trace as
 * text. This wrapper crashes a calling child that does not catch it, even if that child lists the original. Without a
 * caller, the exception is logged. Even from an entity, a {@code ChildReplyException} that the method does not declare
 * and a checked exception of {@code onCall} arrive in the wrapper. So does an exception of this library, such as the
 * {@code ChildUnavailableException} of a nested call, which would otherwise say that the outer method has not run.
 *
 * <p>An exception can be copied if its class is declared by the method, belongs to Java, Jakarta, Spring or Hibernate,
 * or is allowed in messages. The values of its fields must be allowed in messages too, except that a {@code transient}
 * field with any other value arrives as null. If the exception cannot be copied, the caller gets the nearest superclass
 * that can, and that the method declares unless the child is an entity. The copy has the
 * {@code ChildInvocationException} as its cause or as a suppressed exception. The exceptions of {@code RestClient} and
 * {@code WebClient} keep their response, but not the headers of the request. Their {@code getResponseBodyAs} converts like
 * a client from the caller's {@code Builder} bean, or with Spring's defaults if there is none. For the exception of another
 * library, register an {@code ExceptionForm} with a {@code DistributedSupervisorCustomizer}.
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
