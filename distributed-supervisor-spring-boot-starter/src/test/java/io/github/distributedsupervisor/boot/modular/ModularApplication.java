package io.github.distributedsupervisor.boot.modular;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Has the modules {@code billing}, {@code catalog} and {@code stock}. */
@SpringBootApplication
public class ModularApplication {}
