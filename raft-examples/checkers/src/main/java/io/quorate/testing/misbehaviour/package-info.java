// SPDX-License-Identifier: Apache-2.0
/**
 * Checks that an application that misbehaves cannot harm its cluster. Only Quorate's own tests use
 * this package, through {@code MisbehavingApplications}.
 */
@NullMarked
package io.quorate.testing.misbehaviour;

import org.jspecify.annotations.NullMarked;
