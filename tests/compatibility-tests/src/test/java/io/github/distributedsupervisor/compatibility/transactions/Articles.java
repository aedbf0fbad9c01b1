package io.github.distributedsupervisor.compatibility.transactions;

import org.springframework.data.jpa.repository.JpaRepository;

interface Articles extends JpaRepository<Article, String> {}
