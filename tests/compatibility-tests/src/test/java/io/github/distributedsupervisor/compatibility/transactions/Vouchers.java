package io.github.distributedsupervisor.compatibility.transactions;

import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;

interface Vouchers extends JpaRepository<Voucher, UUID> {}
