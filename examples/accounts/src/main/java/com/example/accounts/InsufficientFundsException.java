package com.example.accounts;

import java.io.Serial;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The account has less than a transfer needs. Not 409, which tells a client to repeat its request unchanged. */
class InsufficientFundsException extends ResponseStatusException {

    @Serial
    private static final long serialVersionUID = 1L;

    InsufficientFundsException() {
        super(HttpStatus.PAYMENT_REQUIRED, "The account has too little money.");
    }
}
