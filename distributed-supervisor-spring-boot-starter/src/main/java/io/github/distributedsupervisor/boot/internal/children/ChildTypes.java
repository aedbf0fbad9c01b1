package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The types of children of an application: its prototype beans whose class implements {@link Child}. */
public final class ChildTypes {

    private final Map<String, Entry> byType;

    public ChildTypes(Map<String, Entry> byType) {
        this.byType = byType;
    }

    public static ChildTypes find(ConfigurableListableBeanFactory beanFactory) {
        Map<String, Entry> byType = new LinkedHashMap<>();
        for (String name : beanFactory.getBeanNamesForType(Child.class, true, false)) {
            Class<?> type = beanFactory.getType(name, false);
            if (type == null || !beanFactory.containsBeanDefinition(name)) {
                continue;
            }
            if (beanFactory.isPrototype(name)) {
                add(byType, beanFactory, name, type.asSubclass(Child.class));
            } else if (!beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))) {
                refuse(name, type);
            }
        }
        return new ChildTypes(byType);
    }

    public void registerWith(DistributedSupervisorBuilder builder) {
        Map<String, Class<?>> classes = new HashMap<>();
        byType.values().forEach(entry -> classes.put(entry.childClass().getName(), entry.childClass()));
        RefusalForms.registerWith(builder, classes);
        byType.forEach((type, entry) -> {
            builder.childType(type, entry.factory());
            builder.messagePackage(entry.childClass().getPackageName());
            if (ChildClass.of(entry.childClass()).declared().onDemand()) {
                builder.onDemand(ChildSpec.of(type));
            }
        });
    }

    /** Converts texts to the arguments of a child, each to the type of its parameter. */
    public List<@Nullable Object> convert(String type, List<String> texts) {
        return creators(type).convert(texts);
    }

    /** Describes the parameter that takes an argument, for error messages. */
    public String parameterOf(ChildSpec spec, int argument) {
        return creators(spec.type()).parameterOf(argument, spec.arguments());
    }

    private ChildCreators creators(String type) {
        return Objects.requireNonNull(byType.get(type)).factory().creators();
    }

    public Optional<String> typeOfClass(String className) {
        return byType.entrySet().stream()
                .filter(each -> className.equals(each.getValue().childClass().getName())
                        || className.equals(each.getValue().childClass().getCanonicalName()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public Map<String, Entry> byType() {
        return Map.copyOf(byType);
    }

    private static void add(
            Map<String, Entry> byType,
            ConfigurableListableBeanFactory beanFactory,
            String beanName,
            Class<? extends Child> childClass) {
        SpringChildFactory factory = new SpringChildFactory(beanFactory, beanName, childClass);
        String type = ChildSpec.typeOf(childClass);
        Entry earlier = byType.putIfAbsent(type, new Entry(beanName, childClass, factory));
        if (earlier != null) {
            throw new InvalidSupervisorSetupException(
                    "The beans '" + earlier.beanName() + "' and '" + beanName + "' are both of the child type '" + type
                            + "' (classes " + earlier.childClass().getName() + " and " + childClass.getName() + ").",
                    "Give one of the classes another type, @SupervisedChild(\"...\"), or remove one of the beans.");
        }
    }

    private static void refuse(String beanName, Class<?> type) {
        String annotation = ChildClass.of(type).declared().annotation();
        String remedy = !annotation.isEmpty()
                ? "Remove @Component or the @Bean method, since " + annotation + " is enough, or add"
                : "Put @SupervisedChild instead of @Component on the class, or add";
        throw new InvalidSupervisorSetupException(
                "The bean '" + beanName + "' of the class " + type.getName() + " implements Child but is not a"
                        + " prototype: all children of the type would be one object.",
                remedy + " @Scope(\"prototype\").");
    }

    public record Entry(String beanName, Class<? extends Child> childClass, SpringChildFactory factory) {}
}
