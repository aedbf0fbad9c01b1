package io.github.distributedsupervisor.boot.sizes;

import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Archive.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class SizesWithoutClusterTest extends SizeCases {

    @Autowired
    ApplicationContext context;

    @Override
    List<ApplicationContext> nodes() {
        return List.of(context);
    }
}
