// SPDX-License-Identifier: Apache-2.0
/** The program that runs tests of a release. It uses only JUnit. */
@NullMarked
package io.quorate.compatibility.launcher;

import org.jspecify.annotations.NullMarked;
