package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.internal.bridge.WarmUp;
import java.util.List;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Keeps the work of other nodes away until Spring Boot accepts traffic, which is after the runners and the listeners of its ready event. */
record WarmUpListener(ApplicationContext context, List<WarmUp> nodes)
        implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    /** Does nothing in a context that no {@code SpringApplication} starts, because nobody would say that it is ready. */
    static void begin(ConfigurableApplicationContext context, List<RunningSupervisor> supervisors) {
        if (context.getBeanNamesForType(ApplicationArguments.class, false, false).length == 0) {
            return;
        }
        List<WarmUp> nodes = supervisors.stream()
                .map(RunningSupervisor::supervisor)
                .filter(WarmUp.class::isInstance)
                .map(WarmUp.class::cast)
                .toList();
        nodes.forEach(WarmUp::beginWarmUp);
        context.addApplicationListener(new WarmUpListener(context, nodes));
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() == context && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            nodes.forEach(WarmUp::endWarmUp);
        }
    }
}
