package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.Environment;

/** Warns of properties that exist, but have no effect where they are set. */
final class IgnoredProperties implements BindHandler {

    private static final Logger LOGGER = LogText.logger(IgnoredProperties.class);
    private static final ConfigurationPropertyName CLUSTER = PropertyNames.ROOT.append("cluster");
    private static final ConfigurationPropertyName FURTHER = PropertyNames.ROOT.append("supervisors");
    private static final Set<String> ONLY_OF_FIRST =
            Set.of("cluster", "console", "enabled", "endpoint", "name", "role", "store", "supervisors");

    /** The database set-up reads them also with the application's own Hazelcast configuration. */
    private static final Set<String> OF_DATABASE_MODE = Set.of("name", "outagetolerance");

    private final boolean ownMember;
    private final boolean database;
    private final boolean kubernetes;

    private IgnoredProperties(boolean ownMember, boolean database, boolean kubernetes) {
        this.ownMember = ownMember;
        this.database = database;
        this.kubernetes = kubernetes;
    }

    /** @param ownMember whether the starter has configured the Hazelcast member */
    static void warn(Environment environment, SupervisorProperties first, boolean database, boolean ownMember) {
        boolean kubernetes = first.cluster().kubernetes().serviceDns() != null;
        if (!ownMember || kubernetes || !first.supervisors().isEmpty()) { // binding all properties is slow
            SupervisorProperties.bind(environment, new IgnoredProperties(ownMember, database, kubernetes));
        }
    }

    @Override
    public Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        boolean set = !result.getClass().isRecord() && !name.isLastElementIndexed();
        String why = set && !(result instanceof List<?> list && list.isEmpty()) ? whyIgnored(name) : null;
        if (why != null) {
            LOGGER.warn("The property '{}' has no effect, because {}.", name, why);
        }
        return result;
    }

    private @Nullable String whyIgnored(ConfigurationPropertyName name) {
        String last = name.getLastElement(Form.UNIFORM);
        boolean ofMember =
                !last.equals("type") && !last.equals("lockdirectory") && !(database && OF_DATABASE_MODE.contains(last));
        if (CLUSTER.isAncestorOf(name) && ofMember && !ownMember) {
            return "the application has its own Hazelcast configuration; set it there";
        }
        if (kubernetes && name.equals(CLUSTER.append("members"))) {
            return "cluster.kubernetes.service-dns is set";
        }
        int part = FURTHER.getNumberOfElements() + 1;
        if (FURTHER.isAncestorOf(name)
                && name.getNumberOfElements() > part
                && ONLY_OF_FIRST.contains(name.getElement(part, Form.UNIFORM))) {
            return "a further supervisor cannot set it";
        }
        return null;
    }
}
