// SPDX-License-Identifier: Apache-2.0
/** Times each feature through each of its interfaces, beside its peers. */
@NullMarked
package io.quorate.benchmark.feature;

import org.jspecify.annotations.NullMarked;
