/**
 * Turns messages, answers, arguments and states into bytes and back. Fory writes the simple values and the classes that
 * serialize themselves. The classes here decide how fields, constants and collections are named in the bytes, so that
 * these can be read, or refused with the cause, after the application's classes have changed.
 */
@NullMarked
package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.NullMarked;
