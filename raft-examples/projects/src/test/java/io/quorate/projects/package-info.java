// SPDX-License-Identifier: Apache-2.0
/** Builds the quick start of the manual in the Maven projects that users have, and runs it. */
@NullMarked
package io.quorate.projects;

import org.jspecify.annotations.NullMarked;
