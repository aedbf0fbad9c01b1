package io.github.distributedsupervisor.boot.nosettings;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

class H2NoSettingsTest extends NoSettingsContract {

    @Override
    List<String> newDatabase(Path folder) {
        return List.of("spring.datasource.url=jdbc:h2:file:"
                + folder.resolve(UUID.randomUUID().toString()));
    }
}
