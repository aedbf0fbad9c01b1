/** Accounts whose deposits and transfers are booked once. */
@NullMarked
package com.example.accounts;

import org.jspecify.annotations.NullMarked;
