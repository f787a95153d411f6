// SPDX-License-Identifier: Apache-2.0
/**
 * The Spring Boot starter, for Boot 3.5 and 4. A {@link io.quorate.StateMachine} bean and the
 * properties {@code quorate.*} give a running {@link io.quorate.RaftNode}; see
 * {@link io.quorate.spring.QuorateAutoConfiguration}.
 */
@NullMarked
package io.quorate.spring;

import org.jspecify.annotations.NullMarked;
