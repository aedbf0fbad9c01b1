package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.spi.ExceptionForm;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.method.MethodValidationException;
import org.springframework.validation.method.MethodValidationResult;
import org.springframework.validation.method.ParameterErrors;
import org.springframework.validation.method.ParameterValidationResult;

/**
 * Sends the violations that Spring has adapted. The target of the copy is the class of the child, because the child
 * itself never leaves its thread.
 */
record MethodValidationForm(Map<String, Class<?>> children) implements ExceptionForm<MethodValidationException> {

    @Override
    public Class<MethodValidationException> type() {
        return MethodValidationException.class;
    }

    @Override
    public Object describe(MethodValidationException exception, Predicate<Object> sendable) {
        List<Object> results = new ArrayList<>();
        for (ParameterValidationResult each : exception.getParameterValidationResults()) {
            results.add(Parts.list(
                    each.getMethodParameter().getParameterIndex(),
                    RefusalForms.orNote(each.getArgument(), sendable),
                    describe(each.getResolvableErrors(), sendable),
                    RefusalForms.orNote(each.getContainer(), sendable),
                    each.getContainerIndex(),
                    RefusalForms.orNote(each.getContainerKey(), sendable),
                    each instanceof ParameterErrors errors ? errors.getObjectName() : null));
        }
        return Parts.list(
                ClassUtils.getUserClass(exception.getTarget()).getName(),
                exception.getMethod().toString(),
                results,
                describe(exception.getCrossParameterValidationResults(), sendable));
    }

    private static List<Object> describe(List<MessageSourceResolvable> errors, Predicate<Object> sendable) {
        List<Object> described = new ArrayList<>();
        errors.forEach(error -> described.add(describe(error, sendable)));
        return described;
    }

    private static Object describe(MessageSourceResolvable error, Predicate<Object> sendable) {
        List<Object> arguments = new ArrayList<>();
        for (Object argument : Objects.requireNonNullElse(error.getArguments(), new Object[0])) {
            arguments.add(
                    argument instanceof MessageSourceResolvable nested
                            ? Parts.list(true, describe(nested, sendable))
                            : Parts.list(false, RefusalForms.orNote(argument, sendable)));
        }
        return Parts.list(
                new ArrayList<>(Arrays.asList(Objects.requireNonNullElse(error.getCodes(), new String[0]))),
                arguments,
                error.getDefaultMessage(),
                error instanceof ObjectError ofObject ? ofObject.getObjectName() : null,
                error instanceof FieldError ofField ? ofField.getField() : null,
                error instanceof FieldError ofField ? RefusalForms.orNote(ofField.getRejectedValue(), sendable) : null);
    }

    @Override
    public MethodValidationException recreate(@Nullable String message, @Nullable Object description) {
        Parts parts = Parts.of(description);
        Class<?> child = children.get(parts.text(0));
        if (child == null) {
            throw new SupervisorException("the caller's node has no type of children with the class " + parts.text(0));
        }
        Method method = Stream.concat(Stream.of(child), ClassUtils.getAllInterfacesForClassAsSet(child).stream())
                .flatMap(type -> Stream.concat(
                        Stream.of(type.getMethods()), Stream.of(ReflectionUtils.getAllDeclaredMethods(type))))
                .filter(each -> each.toString().equals(parts.text(1)))
                .findFirst()
                .orElseThrow(() -> new SupervisorException("the caller's node lacks the method " + parts.text(1)));
        List<ParameterValidationResult> results =
                parts.at(2).each().stream().map(each -> resultOf(each, method)).toList();
        return new MethodValidationException(
                MethodValidationResult.create(child, method, results, errorsOf(parts.at(3))));
    }

    private static ParameterValidationResult resultOf(Parts parts, Method method) {
        MethodParameter parameter = new MethodParameter(method, Objects.requireNonNull(parts.number(0)));
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        List<MessageSourceResolvable> errors = errorsOf(parts.at(2));
        String objectName = parts.optionalText(6);
        if (objectName == null) {
            return new ParameterValidationResult(
                    parameter,
                    parts.value(1),
                    errors,
                    parts.value(3),
                    parts.number(4),
                    parts.value(5),
                    (error, type) -> {
                        throw new SupervisorException("this error comes from a child, which does not send its "
                                + type.getSimpleName() + "; use its codes, arguments and message");
                    });
        }
        BeanPropertyBindingResult ofBean = new BeanPropertyBindingResult(parts.value(1), objectName);
        errors.forEach(error -> ofBean.addError((ObjectError) error));
        return new ParameterErrors(parameter, parts.value(1), ofBean, parts.value(3), parts.number(4), parts.value(5));
    }

    private static List<MessageSourceResolvable> errorsOf(Parts parts) {
        return parts.each().stream().map(MethodValidationForm::errorOf).toList();
    }

    private static MessageSourceResolvable errorOf(Parts parts) {
        String[] codes = parts.at(0).values().stream().map(String.class::cast).toArray(String[]::new);
        Object[] arguments = parts.at(1).each().stream()
                .map(each -> each.flag(0) ? errorOf(each.at(1)) : each.value(1))
                .toArray();
        String text = parts.optionalText(2);
        String object = parts.optionalText(3);
        String field = parts.optionalText(4);
        if (object == null) {
            return new DefaultMessageSourceResolvable(codes, arguments, text);
        }
        return field == null
                ? new ObjectError(object, codes, arguments, text)
                : new FieldError(object, field, parts.value(5), false, codes, arguments, text);
    }
}
