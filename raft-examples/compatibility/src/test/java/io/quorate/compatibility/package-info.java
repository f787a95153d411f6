// SPDX-License-Identifier: Apache-2.0
/**
 * The guards of docs/compatibility.md. Each subpackage is a program that a test compiles against
 * the jars of the last release, and runs in processes of its own. So these programs use only the
 * API and the Java version of that release.
 */
@NullMarked
package io.quorate.compatibility;

import org.jspecify.annotations.NullMarked;
