package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.internal.bridge.TenantText;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.lang.reflect.Constructor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;

/** Turns the text that an operator has typed into the value that a thread of that tenant has. */
final class TenantValues {

    private static final ConversionService CONVERSIONS = DefaultConversionService.getSharedInstance();

    private TenantValues() {}

    /** An entity runs with this value for good, so any doubt is an {@link IllegalArgumentException}. */
    static Object of(String text, @Nullable ContextPropagator carrier) {
        if (carrier == null) {
            throw new IllegalArgumentException("this application has no tenants");
        }
        if (!(carrier instanceof WithoutDefault tenant)) {
            throw notFromText(Object.class);
        }
        Object value;
        try {
            value = convert(text, tenant.valueType());
        } catch (ConversionException | BeanInstantiationException e) {
            value = null;
        }
        if (value == null || text.isBlank() || !text.equals(TenantText.of(value))) {
            throw new IllegalArgumentException("'tenant' is to be of the type "
                    + tenant.valueType().getSimpleName() + ", written as in the names of that tenant's entities");
        }
        tenant.requireTenant(value);
        return value;
    }

    private static @Nullable Object convert(String text, Class<?> type) {
        if (type.isEnum() || type.isPrimitive() || type.getName().startsWith("java.")) {
            if (!type.isPrimitive() && (type.isInterface() || !Comparable.class.isAssignableFrom(type))) {
                throw notFromText(type);
            }
            return CONVERSIONS.convert(text, type);
        }
        Class<?> wrapped = TenantText.wrappedBy(type);
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 1 && each.getParameterTypes()[0] == wrapped)
                .findFirst()
                .orElseThrow(() -> notFromText(type));
        Object id = convert(text, constructor.getParameterTypes()[0]);
        return id == null ? null : BeanUtils.instantiateClass(constructor, id);
    }

    private static IllegalArgumentException notFromText(Class<?> type) {
        return new IllegalArgumentException(
                "the tenant is declared as " + type.getName()
                        + ", which cannot be made from a text. Call supervisor.operations().assignTenant(name, tenant) instead");
    }
}
