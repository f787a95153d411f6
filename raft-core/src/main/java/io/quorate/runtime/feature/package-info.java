// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.quorate.runtime.feature;

import org.jspecify.annotations.NullMarked;
