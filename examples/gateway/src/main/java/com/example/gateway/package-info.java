/** A gateway for chargers that keep WebSockets open. */
@NullMarked
package com.example.gateway;

import org.jspecify.annotations.NullMarked;
