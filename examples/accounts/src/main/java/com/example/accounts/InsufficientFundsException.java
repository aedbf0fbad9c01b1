package com.example.accounts;

import java.io.Serial;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/** The account has less than a transfer needs. Not 409, which tells a client to repeat its request unchanged. */
@ResponseStatus(code = HttpStatus.PAYMENT_REQUIRED, reason = "The account has too little money.")
class InsufficientFundsException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;
}
