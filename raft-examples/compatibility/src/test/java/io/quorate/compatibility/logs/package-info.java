// SPDX-License-Identifier: Apache-2.0
/** Programs that use a segment log with many groups, with today's jars or those of preview 4. */
@NullMarked
package io.quorate.compatibility.logs;

import org.jspecify.annotations.NullMarked;
