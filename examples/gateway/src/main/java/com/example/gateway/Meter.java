package com.example.gateway;

/** Measures the current that the buildings of a site use. */
public interface Meter {

    int amperes();
}
