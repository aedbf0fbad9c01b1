package io.github.distributedsupervisor.boot.internal.web;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;

/** Answers failed calls in Spring MVC. It has no order, so it comes after the handlers and resolvers of the application. */
public final class ServletProblems implements HandlerExceptionResolver, WebMvcConfigurer {

    /** Spring would find the status in the cause of an answer itself, but would send its error page. */
    @Override
    public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
        HandlerExceptionResolver ofAnswers = (request, response, handler, failure) ->
                failure instanceof ChildInvocationException answer && !answer.crashed()
                        ? resolveException(request, response, handler, failure)
                        : null;
        resolvers.stream()
                .filter(ResponseStatusExceptionResolver.class::isInstance)
                .findFirst()
                .ifPresent(spring -> resolvers.add(resolvers.indexOf(spring), ofAnswers));
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        if (response.isCommitted()) {
            return StreamEnds.endsQuietly(failure, response.getContentType()) ? new ModelAndView() : null;
        }
        CallProblem problem = CallProblem.of(failure);
        if (problem == null) {
            return null;
        }
        response.setStatus(problem.body().getStatus());
        problem.headers().forEach((name, values) -> values.forEach(value -> response.addHeader(name, value)));
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        try {
            response.getOutputStream().write(problem.toJson(request.getRequestURI()));
        } catch (IOException | IllegalStateException e) {
            // the client is gone, or the application has taken the writer; the status has to do
        }
        return new ModelAndView();
    }
}
