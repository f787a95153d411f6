// SPDX-License-Identifier: Apache-2.0
/**
 * What only the class files tell about an application's classes. Runs on the caller's thread, and
 * uses only the JDK.
 */
@NullMarked
package io.quorate.json.format.bytecode;

import org.jspecify.annotations.NullMarked;
