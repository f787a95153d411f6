// SPDX-License-Identifier: Apache-2.0
/** Lets the allocations of a node and a client fail, one place after the other. */
package io.quorate.examples.memory;
