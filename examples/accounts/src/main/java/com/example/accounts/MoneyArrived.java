package com.example.accounts;

/** An account has booked its half of a transfer. */
record MoneyArrived(String account, String from, long amount) {}
