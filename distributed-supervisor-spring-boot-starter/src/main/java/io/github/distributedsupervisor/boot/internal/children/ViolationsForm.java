package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.spi.ExceptionForm;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends the violations of Bean Validation without the objects that they refer to, one of which is the child. */
record ViolationsForm(Map<String, Class<?>> children) implements ExceptionForm<ConstraintViolationException> {

    @Override
    public Class<ConstraintViolationException> type() {
        return ConstraintViolationException.class;
    }

    @Override
    public Object describe(ConstraintViolationException exception, Predicate<Object> sendable) {
        List<Object> violations = new ArrayList<>();
        for (ConstraintViolation<?> each :
                Objects.requireNonNullElse(exception.getConstraintViolations(), Set.<ConstraintViolation<?>>of())) {
            List<Object> nodes = new ArrayList<>();
            for (Path.Node node : each.getPropertyPath()) {
                nodes.add(Parts.list(
                        node.getName(),
                        node.getKind().name(),
                        node.isInIterable(),
                        node.getIndex(),
                        RefusalForms.orNote(node.getKey(), sendable),
                        node.getKind() == ElementKind.PARAMETER
                                ? node.as(Path.ParameterNode.class).getParameterIndex()
                                : -1,
                        node.toString()));
            }
            violations.add(Parts.list(
                    each.getMessage(),
                    each.getMessageTemplate(),
                    each.getRootBeanClass().getName(),
                    RefusalForms.orNote(each.getInvalidValue(), sendable),
                    each.getPropertyPath().toString(),
                    nodes));
        }
        return violations;
    }

    @Override
    public ConstraintViolationException recreate(@Nullable String message, @Nullable Object description) {
        Set<ConstraintViolation<?>> violations = new LinkedHashSet<>();
        for (Parts each : Parts.of(description).each()) {
            violations.add(new Violation(each, children.get(each.text(2))));
        }
        return new ConstraintViolationException(message, violations);
    }

    private static SupervisorException notSent(String what) {
        return new SupervisorException("this violation comes from a child, which does not send " + what
                + "; use its message, message template, path and invalid value, or validate before the call");
    }

    /** A class, because two violations with the same texts are still two. */
    private static final class Violation implements ConstraintViolation<Object> {

        private final Parts parts;
        private final @Nullable Class<?> rootClass;

        Violation(Parts parts, @Nullable Class<?> rootClass) {
            this.parts = parts;
            this.rootClass = rootClass;
        }

        @Override
        public @Nullable String getMessage() {
            return parts.optionalText(0);
        }

        @Override
        public @Nullable String getMessageTemplate() {
            return parts.optionalText(1);
        }

        @Override
        @SuppressWarnings("unchecked") // no object of the class is available
        public Class<Object> getRootBeanClass() {
            if (rootClass == null) {
                throw notSent("the class " + parts.text(2));
            }
            return (Class<Object>) rootClass;
        }

        @Override
        public @Nullable Object getInvalidValue() {
            return parts.value(3);
        }

        @Override
        public Path getPropertyPath() {
            return new SentPath(
                    parts.text(4),
                    parts.at(5).each().stream().<Path.Node>map(SentNode::new).toList());
        }

        @Override
        public Object getRootBean() {
            throw notSent("the root bean");
        }

        @Override
        public Object getLeafBean() {
            throw notSent("the leaf bean");
        }

        @Override
        public Object[] getExecutableParameters() {
            throw notSent("the arguments");
        }

        @Override
        public Object getExecutableReturnValue() {
            throw notSent("the return value");
        }

        @Override
        public ConstraintDescriptor<?> getConstraintDescriptor() {
            throw notSent("the descriptor of the constraint");
        }

        @Override
        public <U> U unwrap(Class<U> type) {
            throw notSent("the violation of the validator");
        }

        @Override
        public String toString() {
            return parts.text(4) + ": " + getMessage();
        }
    }

    private record SentPath(String text, List<Path.Node> nodes) implements Path {

        @Override
        public Iterator<Path.Node> iterator() {
            return nodes.iterator();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private record SentNode(Parts parts) implements Path.ParameterNode {

        @Override
        public @Nullable String getName() {
            return parts.optionalText(0);
        }

        @Override
        public ElementKind getKind() {
            return ElementKind.valueOf(parts.text(1));
        }

        @Override
        public boolean isInIterable() {
            return parts.flag(2);
        }

        @Override
        public @Nullable Integer getIndex() {
            return parts.number(3);
        }

        @Override
        public @Nullable Object getKey() {
            return parts.value(4);
        }

        @Override
        public int getParameterIndex() {
            return Objects.requireNonNull(parts.number(5));
        }

        @Override
        public <T extends Path.Node> T as(Class<T> type) {
            if (type != Path.Node.class && (type != Path.ParameterNode.class || getKind() != ElementKind.PARAMETER)) {
                throw notSent("this node as a " + type.getSimpleName());
            }
            return type.cast(this);
        }

        @Override
        public String toString() {
            return parts.text(6);
        }
    }
}
