// SPDX-License-Identifier: Apache-2.0
/**
 * Single servers that are written against preview 3, and that a test runs with several releases.
 */
@NullMarked
package io.quorate.compatibility.single;

import org.jspecify.annotations.NullMarked;
