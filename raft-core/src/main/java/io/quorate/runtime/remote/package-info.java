// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.quorate.runtime.remote;

import org.jspecify.annotations.NullMarked;
