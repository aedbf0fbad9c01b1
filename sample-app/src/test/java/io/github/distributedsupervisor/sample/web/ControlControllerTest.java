package io.github.distributedsupervisor.sample.web;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.sample.node.NodeCommands;
import io.github.distributedsupervisor.sample.node.NodeLauncher;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.server.ResponseStatusException;

class ControlControllerTest {

    private final ControlController buttons = buttons(false);
    private final MockHttpServletRequest request = new MockHttpServletRequest();

    private static ControlController buttons(boolean open) {
        return new ControlController(
                mock(DistributedSupervisor.class), mock(NodeCommands.class), mock(NodeLauncher.class), null, open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1", "[::1]"})
    void acceptsPageOnLoopbackAddress(String host) {
        assertThatCode(() -> buttons.onlyFromThePage("1", to(host), request)).doesNotThrowAnyException();
    }

    @Test
    void refusesPageOfOtherSite() {
        assertThatExceptionOfType(ResponseStatusException.class)
                .isThrownBy(() -> buttons.onlyFromThePage("1", to("elsewhere.example"), request));
    }

    @Test
    void refusesRequestWithoutHost() {
        assertThatExceptionOfType(ResponseStatusException.class)
                .isThrownBy(() -> buttons.onlyFromThePage("1", new HttpHeaders(), request));
    }

    /** In a container, other machines can reach the port and send any {@code Host} header. */
    @Test
    void refusesOtherMachinesUnlessButtonsAreOpen() {
        request.setRemoteAddr("172.17.0.1");

        assertThatExceptionOfType(ResponseStatusException.class)
                .isThrownBy(() -> buttons.onlyFromThePage("1", to("localhost"), request))
                .withMessageContaining("ticker-wall.open-buttons=true");
        assertThatCode(() -> buttons(true).onlyFromThePage("1", to("wall.example"), request))
                .doesNotThrowAnyException();
    }

    private static HttpHeaders to(String host) {
        HttpHeaders headers = new HttpHeaders();
        headers.setHost(InetSocketAddress.createUnresolved(host, 8080));
        return headers;
    }
}
