@NullMarked
package io.github.distributedsupervisor.boot.overload.web;

import org.jspecify.annotations.NullMarked;
