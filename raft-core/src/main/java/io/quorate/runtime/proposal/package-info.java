// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.quorate.runtime.proposal;

import org.jspecify.annotations.NullMarked;
