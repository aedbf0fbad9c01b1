package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;

/** The Kubernetes manifest in the documentation is valid and fits the library. */
class KubernetesManifestTest {

    private static final Path MANIFEST = Path.of("../docs/operations/kubernetes/rooms.yaml");

    private final Map<String, Map<String, Object>> objects = new HashMap<>();

    @BeforeEach
    void read() throws IOException {
        StreamSupport.stream(new Yaml().loadAll(Files.readString(MANIFEST)).spliterator(), false)
                .forEach(each -> objects.put((String) at(each, "kind"), map(each)));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    static Object at(Object object, Object... path) {
        Object found = object;
        for (Object step : path) {
            found = step instanceof Integer index
                    ? ((List<?>) found).get(index)
                    : map(found).get(step);
        }
        return found;
    }

    private Object of(String kind, Object... path) {
        return at(objects.get(kind), path);
    }

    private Object ofContainer(Object... path) {
        return at(of("StatefulSet", "spec", "template", "spec", "containers", 0), path);
    }

    /** The Kubernetes client checks the names and types of all fields, and the required fields. */
    @Test
    void isValidForKubernetes() throws IOException {
        Gson json = new Gson();
        V1Service.validateJsonElement(json.toJsonTree(objects.get("Service")));
        V1PodDisruptionBudget.validateJsonElement(json.toJsonTree(objects.get("PodDisruptionBudget")));
        V1StatefulSet.validateJsonElement(json.toJsonTree(objects.get("StatefulSet")));
        V1NetworkPolicy.validateJsonElement(json.toJsonTree(objects.get("NetworkPolicy")));
        assertThat(objects).hasSize(4);
        map(of("Service", "spec")).put("publishNotReadyAddress", true);
        assertThatThrownBy(() -> V1Service.validateJsonElement(json.toJsonTree(objects.get("Service"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("publishNotReadyAddress");
    }

    @Test
    void membersFindEachOtherBeforeReadiness() {
        assertThat(of("Service", "spec", "clusterIP")).isEqualTo("None");
        assertThat(of("Service", "spec", "publishNotReadyAddresses")).isEqualTo(true);
        assertThat(properties().cluster().kubernetes().serviceDns())
                .startsWith(of("Service", "metadata", "name") + ".");
        assertThat(properties().cluster().port()).isEqualTo(of("Service", "spec", "ports", 0, "port"));
    }

    @Test
    void requiresMoreThanHalfOfThePods() {
        int replicas = (Integer) of("StatefulSet", "spec", "replicas");

        assertThat(2 * Integer.parseInt(properties().minNodes())).isGreaterThan(replicas);
        assertThat(of("StatefulSet", "spec", "serviceName")).isEqualTo(of("Service", "metadata", "name"));
    }

    @Test
    void givesAPodTheTimeToDrain() {
        Duration grace = Duration.ofSeconds(
                (Integer) of("StatefulSet", "spec", "template", "spec", "terminationGracePeriodSeconds"));
        Duration preStop = Duration.ofSeconds((Integer) ofContainer("lifecycle", "preStop", "sleep", "seconds"));
        Duration webRequests = Duration.ofSeconds(30);

        assertThat(grace)
                .isGreaterThan(preStop.plus(webRequests).plus(properties().drainTimeout()));
    }

    @Test
    void podsHaveOnlyTheRightsTheyNeed() {
        assertThat(of("StatefulSet", "spec", "template", "spec", "automountServiceAccountToken"))
                .isEqualTo(false);
        assertThat(of("StatefulSet", "spec", "template", "spec", "securityContext", "runAsNonRoot"))
                .isEqualTo(true);
        assertThat(ofContainer("securityContext", "allowPrivilegeEscalation")).isEqualTo(false);
        assertThat((List<?>) ofContainer("env"))
                .anyMatch(variable -> String.valueOf(at(variable, "value")).contains("-XX:+ExitOnOutOfMemoryError"))
                .anyMatch(variable -> String.valueOf(at(variable, "value")).contains("-XX:MaxRAMPercentage="));
    }

    @Test
    void allowsOneDisruptionAndSelectsItsPods() {
        Object labels = of("StatefulSet", "spec", "template", "metadata", "labels");

        assertThat(of("PodDisruptionBudget", "spec", "maxUnavailable")).isEqualTo(1);
        assertThat(of("PodDisruptionBudget", "spec", "selector", "matchLabels")).isEqualTo(labels);
        assertThat(of("NetworkPolicy", "spec", "podSelector", "matchLabels")).isEqualTo(labels);
        assertThat(of("Service", "spec", "selector")).isEqualTo(labels);
    }

    /** The properties that the application reads from the environment of the container. */
    private SupervisorProperties properties() {
        return new Binder(ConfigurationPropertySources.from(
                        environmentOf(ofContainer()).getPropertySources()))
                .bindOrCreate("distributed-supervisor", SupervisorProperties.class);
    }

    static StandardEnvironment environmentOf(Object container) {
        Map<String, Object> variables = new HashMap<>();
        for (Object variable : (List<?>) at(container, "env")) {
            variables.put((String) at(variable, "name"), at(variable, "value"));
        }
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .forEach(source -> environment.getPropertySources().remove(source.getName()));
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
        return environment;
    }
}
