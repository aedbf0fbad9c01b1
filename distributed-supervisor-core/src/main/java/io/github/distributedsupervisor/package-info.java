/**
 * Runs objects that exist once among the replicas of an application, such as a cart. The state, the SQL and the events
 * of a call commit together:
 *
 * <pre>{@code
 * @SupervisedEntity(value = "cart", expireAfter = "30d")
 * class CartChild extends EntityChild<CartState> implements Cart { ... }
 *
 * supervisor.entity(Cart.class, id).checkOut(key);
 * }</pre>
 *
 * <p>Start with three annotations:
 *
 * <ol>
 *   <li>{@link io.github.distributedsupervisor.SupervisedEntity} declares one object for each id, and
 *       {@link io.github.distributedsupervisor.EntityChild} keeps its state.
 *   <li>The starter's {@code @DurableEventListener} handles an event after its commit, with retries.
 *   <li>The starter's {@code @OncePerCluster} runs a scheduled method on one node.
 * </ol>
 *
 * <p>{@link io.github.distributedsupervisor.DistributedSupervisor} finds an entity from any node. In the entity's
 * interface, {@link io.github.distributedsupervisor.Once} and {@link io.github.distributedsupervisor.RequestKey}
 * make a call safe to retry.
 *
 * <p>Each object that the library runs is a {@link io.github.distributedsupervisor.Child}. For other kinds of children:
 *
 * <ul>
 *   <li>{@link io.github.distributedsupervisor.SupervisedChild} declares a class as a type of children.
 *   <li>{@link io.github.distributedsupervisor.ChildSpec} describes a child: name, class, arguments, restart rules.
 *   <li>{@link io.github.distributedsupervisor.ChildRef} sends messages to one child, on whatever node it runs.
 *   <li>{@link io.github.distributedsupervisor.ChildContext} gives a child its name, timers, reminders and checkpoints.
 *   <li>{@link io.github.distributedsupervisor.Stateful} keeps the state of a child across restarts and moves.
 *   <li>{@link io.github.distributedsupervisor.Durable} saves that state before each call returns.
 *   <li>{@link io.github.distributedsupervisor.DistributedSupervisorBuilder} builds a supervisor without Spring.
 * </ul>
 *
 * <p>The packages below {@code internal} are not part of the API and may change in any release.
 */
@NullMarked
package io.github.distributedsupervisor;

import org.jspecify.annotations.NullMarked;
