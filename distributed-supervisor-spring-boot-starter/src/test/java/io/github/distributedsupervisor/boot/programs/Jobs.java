package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import io.github.distributedsupervisor.boot.programs.Attempt.CheckedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A job of each kind. They run only on demand, and one program at a time borrows such a bean. */
class Jobs {

    static final List<String> BEANS =
            IntStream.range(0, 8).mapToObj(i -> "jobs" + i).toList();

    static class Registrar implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            BEANS.forEach(name -> registry.registerBeanDefinition(name, new RootBeanDefinition(Jobs.class)));
        }
    }

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private ObjectProvider<DistributedSupervisor> supervisor;

    @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.DAYS)
    @OncePerCluster(transactional = false)
    @Transactional
    public void plain() throws CheckedException, IOException {
        attempt();
    }

    @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.DAYS)
    @OncePerCluster
    @Transactional
    public void transactional() throws CheckedException, IOException {
        attempt();
    }

    private void attempt() throws CheckedException, IOException {
        Script script = Script.RUNNING.get(ScheduledRun.current().orElseThrow().name());
        script.cue.watchTransaction();
        new Attempt(script, jdbc, supervisor.getObject(), (effect, mark) -> {}).run();
    }
}
