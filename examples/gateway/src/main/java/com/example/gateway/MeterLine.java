package com.example.gateway;

import org.springframework.stereotype.Component;

/** Stands in for the connection to real meters. */
@Component
class MeterLine {

    int read(String site) {
        return 10;
    }
}
