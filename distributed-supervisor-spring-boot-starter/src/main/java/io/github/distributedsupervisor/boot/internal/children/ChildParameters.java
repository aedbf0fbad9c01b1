package io.github.distributedsupervisor.boot.internal.children;

import java.lang.reflect.Executable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ParameterNameDiscoverer;

/**
 * Fills the parameters of the constructor or bean method that creates a child with the arguments of the child and with
 * beans.
 */
final class ChildParameters {

    private static final ParameterNameDiscoverer PARAMETER_NAMES = new DefaultParameterNameDiscoverer();

    private final ConfigurableListableBeanFactory beanFactory;
    private final String beanName;

    ChildParameters(ConfigurableListableBeanFactory beanFactory, String beanName) {
        this.beanFactory = beanFactory;
        this.beanName = beanName;
    }

    boolean isBean(Class<?> type) {
        return beanFactory.getBeanNamesForType(type, true, false).length > 0;
    }

    @Nullable
    Object[] fill(ChildCreators.Choice choice, List<@Nullable Object> arguments) {
        @Nullable Object[] parameters = new @Nullable Object[choice.creator().getParameterCount()];
        for (int i = 0; i < parameters.length; i++) {
            int argument = choice.sources()[i];
            parameters[i] = argument >= 0 ? arguments.get(argument) : dependency(choice.creator(), i);
        }
        return parameters;
    }

    private @Nullable Object dependency(Executable creator, int index) {
        DependencyDescriptor descriptor = new DependencyDescriptor(MethodParameter.forExecutable(creator, index), true);
        descriptor.initParameterNameDiscovery(PARAMETER_NAMES);
        try {
            return beanFactory.resolveDependency(descriptor, beanName);
        } catch (NoUniqueBeanDefinitionException e) {
            throw e;
        } catch (NoSuchBeanDefinitionException e) {
            throw new IllegalArgumentException(
                    "the parameter '" + descriptor.getDependencyName() + "' of "
                            + creator.getDeclaringClass().getName()
                            + " got no argument, and there is no bean of the type "
                            + descriptor.getDependencyType().getName()
                            + "; if it is a service, define such a bean; otherwise give the child its arguments:"
                            + " ChildSpec.args(...), or 'args' in distributed-supervisor.children",
                    e);
        }
    }
}
