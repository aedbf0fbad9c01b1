package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import org.junit.jupiter.api.Test;

class WebRequestsTest {

    @Test
    void emptyEntriesAreNoHosts() {
        WebRequest request = mock(WebRequest.class);
        when(request.header("Host")).thenReturn("ops.example");

        assertThat(new WebRequests(List.of("", " ")).crossSiteProblem(request)).isNull();
        assertThat(new WebRequests(List.of("a.example, ops.example,")).crossSiteProblem(request))
                .isNull();
        assertThat(new WebRequests(List.of("a.example", "")).crossSiteProblem(request))
                .contains("endpoint.hosts");
    }
}
