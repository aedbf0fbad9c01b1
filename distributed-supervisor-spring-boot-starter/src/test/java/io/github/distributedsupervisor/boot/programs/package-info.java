/**
 * How turns end, checked with random programs. {@code Generator} makes a {@code Program} from a seed, a {@code Runner} carries
 * it out, and {@code Model} says what the manual promises. {@code Search} applies a {@code Check} to each program, and reports
 * what {@code Shrinker} leaves of those that fail. {@code Bystanders} checks that healthy work goes on beside a
 * failure, and during a {@code Join}. {@code PairPlay} runs the programs of two {@code Tenants} against each other.
 */
@NullMarked
package io.github.distributedsupervisor.boot.programs;

import org.jspecify.annotations.NullMarked;
