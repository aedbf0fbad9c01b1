package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Defaults;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Creates probes for test methods. The type argument of the parameter is the class of the child. */
final class ChildTestExtension implements ParameterResolver {

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ChildProbe.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Type type = parameter.getParameter().getParameterizedType();
        if (type instanceof ParameterizedType parameterized
                && parameterized.getActualTypeArguments()[0] instanceof Class<?> child
                && Child.class.isAssignableFrom(child)) {
            ChildProbe<?> probe = ChildProbe.of(child.asSubclass(Child.class));
            defaultsOf(context).ifPresent(probe::defaults);
            return probe;
        }
        throw new ParameterResolutionException("say which child to test, such as ChildProbe<RoomChild>");
    }

    /** The method comes before its class, and that before an enclosing class. */
    private static Optional<Defaults> defaultsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), ChildTest.class)
                .map(ChildTest::defaults)
                .filter(text -> !text.isEmpty())
                .map(Defaults::parse)
                .or(() -> context.getParent().flatMap(ChildTestExtension::defaultsOf));
    }
}
