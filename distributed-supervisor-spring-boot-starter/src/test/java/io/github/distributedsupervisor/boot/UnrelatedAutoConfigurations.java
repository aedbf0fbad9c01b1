package io.github.distributedsupervisor.boot;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Leaves out the parts of the actuator that never meet the supervisor, because each start of an application would read
 * and check them again. The sample and the examples are tested with all of them.
 */
public final class UnrelatedAutoConfigurations implements AutoConfigurationImportFilter {

    private static final Pattern UNRELATED = Pattern.compile("org\\.springframework\\.boot\\..*\\.("
            + "Audit|(AuditEvents|Beans|ConditionsReport|ConfigurationPropertiesReport|Environment|HttpExchanges|Info"
            + "|Loggers|Mappings|Sbom|Shutdown|Startup|ThreadDump)Endpoint|(HeapDump|LogFile)WebEndpoint"
            + "|InfoContributor|ProjectInfo|(Servlet|WebFlux|WebMvc)(HttpExchanges|Mappings)"
            + "|(Jvm|Log4J2|Logback|Ssl|System|Tomcat)Metrics|StartupTimeMetricsListener|DiskSpaceHealthContributor"
            + ")AutoConfiguration");

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] wanted = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            wanted[i] = classes[i] == null || !UNRELATED.matcher(classes[i]).matches();
        }
        return wanted;
    }
}
