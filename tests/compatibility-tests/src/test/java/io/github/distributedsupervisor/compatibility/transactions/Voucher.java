package io.github.distributedsupervisor.compatibility.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Its code is unique, which shows only at the flush. */
@Entity
class Voucher {
    @Id
    @GeneratedValue
    @Nullable
    UUID id;

    String code = "";

    Voucher() {}

    Voucher(String code) {
        this.code = code;
    }
}
