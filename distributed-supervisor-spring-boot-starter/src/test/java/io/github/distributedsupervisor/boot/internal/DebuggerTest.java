package io.github.distributedsupervisor.boot.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebuggerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -agentlib:jdwp=transport=dt_socket,address=127.0.0.1:5005,suspend=y,server=n | true
            -agentlib:jdwp=transport=dt_socket,address=127.0.0.1:5005,suspend=n          | true
            -agentlib:jdwp=transport=dt_socket,server=y,address=5005                     | true
            -Xrunjdwp:transport=dt_socket,server=y,suspend=y,address=5005                | true
            -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=*:5005         | false
            -agentlib:jdwp=transport=dt_socket,server=y,onuncaught=y,launch=stub         | false
            -agentlib:jdwp=transport=dt_socket,server=y,onthrow=Failure,launch=stub      | false
            -agentlib:jdwp=transport=dt_socket,server=y,onjcmd=y                         | false
            -Doptions=-agentlib:jdwp=transport=dt_socket                                 | false
            """)
    void countsOnlyADebuggerThatIsCertainlyThere(String argument, boolean attached) {
        assertThat(Debugger.attachesOne(argument)).isEqualTo(attached);
    }
}
