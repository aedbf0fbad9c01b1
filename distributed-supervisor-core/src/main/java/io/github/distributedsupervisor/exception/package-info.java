/**
 * The exceptions that an application may catch.
 *
 * <h2>Bad input</h2>
 *
 * <table>
 *   <caption>Result</caption>
 *   <tr><th>Input <th>Result
 *   <tr><td>a name with more than 200 characters, or others than {@code A-Z a-z 0-9 . _ : @ -} and the escapes of an id
 *       <td>{@code InvalidNameException}, which is an {@code IllegalArgumentException}
 *   <tr><td>an unknown child type <td>{@code ChildStartException}; no class is loaded by that name
 *   <tr><td>a forbidden class, damaged bytes <td>{@code InvalidMessageException}
 *   <tr><td>too large or too many messages <td>{@code MessageTooLargeException}, {@code MailboxFullException}
 *   <tr><td>more than 10,000 reminders of one child <td>{@code TooManyRemindersException}
 *   <tr><td>a request that does not match the record's node or incarnation <td>refused; nothing changes
 *   <tr><td>a request of a kind that only a newer version knows <td>an error at once
 *   <tr><td>an {@code Error} in a child, such as a stack overflow <td>a crash of that child
 *   <tr><td>a listener that throws or blocks <td>only that listener misses events
 *   <tr><td>children that call each other in a cycle <td>{@code CallCycleException}; through
 *       {@code callAsync(...).join()}, a timeout
 *   <tr><td>line breaks, terminal codes or markup in an exception, also one of the database <td>escaped in the log and
 *       the console
 * </table>
 */
@NullMarked
package io.github.distributedsupervisor.exception;

import org.jspecify.annotations.NullMarked;
