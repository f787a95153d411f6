// SPDX-License-Identifier: Apache-2.0
/**
 * Simulates whole clusters in virtual time. {@link io.quorate.testing.Simulation} is the entry
 * point for users.
 *
 * <p>A run has two phases. In the first, faults happen as the plan says. In the second, everything
 * is mended, and the cluster must elect a leader, commit and agree.
 *
 * <p>Each package uses only those after it: {@code drill}, {@code load}, {@code world},
 * {@code client}, {@code machine}, {@code run}, {@code store}, {@code oracle}, {@code plan},
 * {@code disk}, {@code network}, {@code time}.
 *
 * <h2>Glossary</h2>
 *
 * <dl>
 *   <dt>Plan
 *   <dd>Everything that happens in a run, drawn from a seed before the run begins.
 *   <dt>Event
 *   <dd>A line of a plan: a time and a fault or a request. An event can also wait for a moment, for
 *       example for the next election.
 *   <dt>Script
 *   <dd>A short sequence of events that belong together, such as an isolated leader and commands
 *       for it.
 *   <dt>Feature
 *   <dd>A part of the library, or a kind of trouble, that only some runs have. {@code RunFeature}
 *       lists all of them.
 *   <dt>Chaos
 *   <dd>The first phase of a run, in which the events of the plan happen.
 *   <dt>Healing
 *   <dd>The second phase, in which the cluster must recover.
 *   <dt>Drill
 *   <dd>A situation that the second phase creates on purpose after the cluster has recovered.
 *   <dt>Life
 *   <dd>The time from the start of a server process to its end. The disk of a server survives its
 *       lives.
 *   <dt>Further group
 *   <dd>A group that shares the servers with the one that the plan is about. It is mostly
 *       quiescent.
 *   <dt>Weather
 *   <dd>Random losses, repetitions and delays of all messages.
 *   <dt>Oracle
 *   <dd>The observer that knows the memories and disks of all servers, and checks the properties of
 *       Raft.
 *   <dt>Disk loss budget
 *   <dd>The knowledge which disks the cluster can lose without losing a committed entry.
 *   <dt>Tally
 *   <dd>The counts of faults, requests and checks in all runs.
 *   <dt>Trace
 *   <dd>The record of a run: a hash that shows whether two runs are equal, and on request a text.
 * </dl>
 */
@NullMarked
package io.quorate.testing.simulation;

import org.jspecify.annotations.NullMarked;
