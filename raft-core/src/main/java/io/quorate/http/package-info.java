// SPDX-License-Identifier: Apache-2.0
/** The small HTTP server behind {@code HealthEndpoint}. */
@NullMarked
package io.quorate.http;

import org.jspecify.annotations.NullMarked;
