// SPDX-License-Identifier: Apache-2.0
/**
 * Tests of the names that scripts, probes and alarms rely on. Each test describes a part of today's
 * product as a list of facts, and {@link io.quorate.examples.promise.Promise} compares that with
 * the frozen list of the last release. The tests are in this module because it can run all
 * programs.
 */
@NullMarked
package io.quorate.examples.promise;

import org.jspecify.annotations.NullMarked;
