// SPDX-License-Identifier: Apache-2.0
/**
 * The switch from the rules of preview 9 to the current ones. {@code RulesSwitch} lets a leader
 * append the entries that begin them, in a new group or at the end of an upgrade.
 * {@code UpgradeFinish} gets the state for them. {@code TimeZones} tells whether the members apply
 * commands in the same zone.
 *
 * <p>The switch runs on the loop. May use {@code apply}, {@code proposal}, {@code context} and
 * {@code worker}.
 */
@NullMarked
package io.quorate.runtime.rules;

import org.jspecify.annotations.NullMarked;
