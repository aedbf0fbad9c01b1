package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;

class WebValuesTest {

    record Hook(JsonNode two, tools.jackson.databind.JsonNode three) {}

    private static DefaultCodec codecFor(String... packages) {
        return new DefaultCodec(WebValuesTest.class.getClassLoader(), Set.of(packages));
    }

    private static void assertArrive(List<?> values, String... packages) {
        DefaultCodec writer = codecFor(packages);
        DefaultCodec reader = codecFor(packages);
        assertThat(values).isNotEmpty().allSatisfy(value -> {
            Object[] arguments = {value};
            byte[] bytes = writer.encodeDurable(arguments, List.of(Hook.class));
            assertThat(reader.decode(bytes)).isEqualTo(arguments);
        });
    }

    @Test
    void needNoSettingInAnEvent() {
        codecFor(getClass().getPackageName()).checkEvent(Hook.class);
        assertArrive(LibraryClassesTest.values().stream()
                .filter(value -> value.getClass().getName().contains("jackson"))
                .toList());
        assertArrive(List.of(
                NullNode.getInstance(),
                MissingNode.getInstance(),
                tools.jackson.databind.node.MissingNode.getInstance(),
                HttpStatus.OK,
                HttpStatusCode.valueOf(599),
                HttpMethod.valueOf("LOCK"),
                MediaType.APPLICATION_JSON,
                MediaType.parseMediaType("text/plain;charset=UTF-8"),
                MediaType.TEXT_HTML.copyQualityValue(MediaType.valueOf("*/*;q=0.5"))));
    }

    @Test
    void stillNeedTheirPackagesElsewhere() {
        assertThatThrownBy(() -> codecFor().encode(HttpStatus.OK)).hasMessageContaining("message-packages");
    }

    @Test
    void transientFieldsOfOtherLibrariesAreNotRefused() {
        assertArrive(LibraryClassesTest.values(), "com.google", "org.springframework");
    }

    @Test
    void doNotIncludeANodeThatWrapsAnyObject() {
        assertThat(WebValues.includes("tools.jackson.databind.node.POJONode")).isFalse();
    }
}
