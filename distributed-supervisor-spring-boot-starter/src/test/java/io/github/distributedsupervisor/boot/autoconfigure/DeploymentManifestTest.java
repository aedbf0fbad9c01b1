package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.KubernetesManifestTest.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.core.env.Environment;
import org.yaml.snakeyaml.Yaml;

/** The Kubernetes manifest for the database mode is valid and fits the library. */
class DeploymentManifestTest {

    private final Map<Object, Object> objects = new HashMap<>();

    @BeforeEach
    void read() throws IOException {
        new Yaml()
                .loadAll(Files.readString(Path.of("../docs/operations/kubernetes/deployment.yaml")))
                .forEach(each -> objects.put(at(each, "kind"), each));
    }

    @Test
    void isValidForKubernetes() throws IOException {
        Gson json = new Gson();
        V1Deployment.validateJsonElement(json.toJsonTree(objects.get("Deployment")));
        V1Service.validateJsonElement(json.toJsonTree(objects.get("Service")));
        V1PodDisruptionBudget.validateJsonElement(json.toJsonTree(objects.get("PodDisruptionBudget")));
        V1NetworkPolicy.validateJsonElement(json.toJsonTree(objects.get("NetworkPolicy")));
        assertThat(objects).hasSize(4);
    }

    @Test
    void settingsFitTogetherAndLocksLieInAnEmptyDir() {
        Object pod = at(objects.get("Deployment"), "spec", "template", "spec");
        Object container = at(pod, "containers", 0);
        Environment environment = KubernetesManifestTest.environmentOf(container);

        SupervisorProperties properties = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("dataSource", new JdbcDataSource());
        SupervisorProperties.Cluster cluster = properties.cluster();

        assertThat(new SetUpConfiguration()
                        .supervisorSetUp(properties, environment, beans)
                        .isDatabase())
                .isTrue();
        assertThat(cluster.lockDirectory()).isEqualTo(at(container, "volumeMounts", 0, "mountPath"));
        assertThat(at(container, "volumeMounts", 0, "name")).isEqualTo(at(pod, "volumes", 0, "name"));
        assertThat(at(pod, "volumes", 0, "emptyDir")).isNotNull();
    }
}
