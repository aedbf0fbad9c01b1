@NullMarked
package io.github.distributedsupervisor.compatibility.openinview;

import org.jspecify.annotations.NullMarked;
