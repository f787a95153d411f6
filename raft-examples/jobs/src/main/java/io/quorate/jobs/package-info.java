// SPDX-License-Identifier: Apache-2.0
/**
 * A job scheduler on Spring Boot. {@link io.quorate.jobs.Jobs} describes its replicated service.
 */
@NullMarked
package io.quorate.jobs;

import org.jspecify.annotations.NullMarked;
