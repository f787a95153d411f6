// SPDX-License-Identifier: Apache-2.0
/** An application with registrations, written against preview 6. */
@NullMarked
package io.quorate.compatibility.discovery;

import org.jspecify.annotations.NullMarked;
