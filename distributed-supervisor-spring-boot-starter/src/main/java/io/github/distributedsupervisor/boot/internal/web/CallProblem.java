package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.exception.AnswerNotKeptException;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.boot.json.JsonWriter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The response to a failed call. The library's own messages name nodes and settings, so they go to the log, and the
 * client gets a fixed text.
 *
 * <table>
 *   <caption>Cause</caption>
 *   <tr><th>Status <th>Cause
 *   <tr><td>400 <td>an invalid name or id, or a missing key
 *   <tr><td>404 <td>{@code ChildNotFoundException}, {@code OtherTenantException}, or a stream whose child was terminated before its first element
 *   <tr><td>409 <td>{@code ChildAlreadyStartedException}, {@code NameTakenException}
 *   <tr><td>410 <td>{@code AnswerNotKeptException}: the request was carried out, and must not be sent again
 *   <tr><td>422 <td>a key that was used for a different request
 *   <tr><td>503 with {@code Retry-After} <td>The call was not delivered: {@code ChildUnavailableException},
 *       {@code MailboxFullException}, {@code NodeUnavailableException}, {@code SupervisorClosedException}. Or the child
 *       threw a {@code RetryLaterException}, or a stream ended for another reason before its first element, unless you
 *       use {@code ServerSentEvents}.
 *   <tr><td>504 <td>{@code ChildCallTimeoutException}, {@code OutcomeUnknownException}
 *   <tr><td>its own <td>an answer exception that is a {@code ResponseStatusException} or has {@code @ResponseStatus}
 *   <tr><td>500 <td>a crash, the failure of a nested call, or any other failure of the library
 * </table>
 *
 * <p>The application's own exception handlers come first. A conflict such as a stale {@code @Version} gives status 503,
 * unless its exception is listed in {@code answers}.
 */
record CallProblem(ProblemDetail body, HttpHeaders headers) {

    private static final Logger LOGGER = LogText.logger(CallProblem.class);

    /** Null when the failure is the application's own. */
    static @Nullable CallProblem of(Throwable failure) {
        if (failure instanceof CompletionException || failure instanceof ExecutionException) {
            return failure.getCause() == null ? null : of(failure.getCause());
        }
        if (failure instanceof ChildInvocationException invocation && !invocation.crashed()) {
            return ofAnswer(invocation);
        }
        if (!(failure instanceof SupervisorException
                || failure instanceof InvalidNameException
                || failure instanceof SupervisorClosedException)) {
            return null;
        }
        CallProblem problem = ofLibrary(failure);
        LOGGER.atLevel(problem.body.getStatus() < 500 ? Level.DEBUG : Level.WARN)
                .log("A request is answered with status {}: {}", problem.body.getStatus(), oneLine(failure));
        return problem;
    }

    /** A message may contain text of users, which must not forge lines of the log. */
    static String oneLine(Throwable failure) {
        return failure.toString().replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
    }

    static boolean wasNotDelivered(Throwable failure) {
        return failure instanceof ChildUnavailableException
                || failure instanceof MailboxFullException
                || failure instanceof NodeUnavailableException
                || failure instanceof SupervisorClosedException;
    }

    private static CallProblem ofLibrary(Throwable failure) {
        if (failure instanceof ChildNotFoundException
                || failure instanceof OtherTenantException
                || (failure instanceof StreamEndedException ended
                        && ended.reason() == StreamEndedException.Reason.TERMINATED)) {
            return with(HttpStatus.NOT_FOUND, "There is nothing with this id.");
        }
        if (failure instanceof InvalidNameException) {
            return with(HttpStatus.BAD_REQUEST, "The id is not valid.");
        }
        if (failure instanceof RequestKeyException key) {
            return key.reused()
                    ? with(HttpStatusCode.valueOf(422), "The key was already used for a different request.")
                    : with(HttpStatus.BAD_REQUEST, "The request needs a key.");
        }
        if (failure instanceof ChildAlreadyStartedException || failure instanceof NameTakenException) {
            return with(HttpStatus.CONFLICT, "This id is taken.");
        }
        if (failure instanceof AnswerNotKeptException) {
            // 409 tells a client with an Idempotency-Key to repeat its request, and 422 to correct it
            return answerIsGone();
        }
        if (wasNotDelivered(failure) || failure instanceof StreamEndedException) {
            return tryAgain("The request could not be delivered. Try again.");
        }
        if (failure instanceof RetryLaterException later) {
            return refusedForNow(later);
        }
        if (failure instanceof ChildCallTimeoutException || failure instanceof OutcomeUnknownException) {
            return with(HttpStatus.GATEWAY_TIMEOUT, "The request may or may not have been carried out.");
        }
        return with(HttpStatus.INTERNAL_SERVER_ERROR, "The request has failed.");
    }

    private static CallProblem refusedForNow(RetryLaterException later) {
        CallProblem problem = tryAgain("The request cannot be carried out now. Try again.");
        later.retryAfter()
                .map(delay -> delay.plusSeconds(1).minusNanos(1).toSeconds())
                .ifPresent(seconds -> problem.headers.set(HttpHeaders.RETRY_AFTER, seconds.toString()));
        return problem;
    }

    private static CallProblem tryAgain(String detail) {
        CallProblem problem = with(HttpStatus.SERVICE_UNAVAILABLE, detail);
        problem.headers.set(HttpHeaders.RETRY_AFTER, "1");
        return problem;
    }

    private static CallProblem answerIsGone() {
        CallProblem problem = with(
                HttpStatus.GONE,
                "The request was carried out earlier, but its answer is no longer available."
                        + " Do not send it again, with this key or a new one.");
        problem.body.setTitle("Already carried out");
        return problem;
    }

    private static @Nullable CallProblem ofAnswer(ChildInvocationException answer) {
        Throwable copy = answer.getCause();
        if (copy instanceof RetryLaterException later) {
            return refusedForNow(later);
        }
        if (copy instanceof ErrorResponse response) {
            return new CallProblem(response.getBody(), response.getHeaders());
        }
        ResponseStatus status = AnnotatedElementUtils.findMergedAnnotation(
                copy != null ? copy.getClass() : classOf(answer), ResponseStatus.class);
        return status == null ? null : with(status.code(), status.reason().isEmpty() ? null : status.reason());
    }

    /** For an exception whose fields could not be sent. The class is not initialized. */
    private static Class<?> classOf(ChildInvocationException answer) {
        try {
            return ClassUtils.forName(answer.remoteType(), null);
        } catch (ClassNotFoundException | LinkageError e) {
            return Exception.class;
        }
    }

    private static CallProblem with(HttpStatusCode status, @Nullable String detail) {
        return new CallProblem(ProblemDetail.forStatusAndDetail(status, detail), new HttpHeaders());
    }

    /** Needs no JSON library, and ignores what the client accepts, so that the status is never replaced by 406. */
    byte[] toJson(String path) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("type", Objects.toString(body.getType(), null));
        members.put("title", body.getTitle());
        members.put("status", body.getStatus());
        members.put("detail", body.getDetail());
        members.put("instance", path);
        if (body.getProperties() != null) {
            body.getProperties().forEach(members::putIfAbsent);
        }
        members.values().removeIf(Objects::isNull);
        return JsonWriter.standard().writeToString(members).getBytes(StandardCharsets.UTF_8);
    }
}
