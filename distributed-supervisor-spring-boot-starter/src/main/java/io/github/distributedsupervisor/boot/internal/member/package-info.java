/** Configures and creates the starter's Hazelcast member. Not API. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.member;

import org.jspecify.annotations.NullMarked;
