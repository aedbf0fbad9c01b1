package com.example.accounts;

/** Tells the owner of one account what has happened. */
interface Notifications {

    String TYPE = "notifications";

    void moneyHasArrived(String from, long amount);
}
