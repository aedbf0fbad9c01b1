package io.github.distributedsupervisor.compatibility.plainspring;

import org.springframework.data.jpa.repository.JpaRepository;

interface Items extends JpaRepository<Item, String> {}
