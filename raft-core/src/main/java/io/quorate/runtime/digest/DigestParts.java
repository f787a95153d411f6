// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

/** The parts of one node that compute its digests, and carry them across a restart. */
public record DigestParts(DigestWriter writer, ReplayCheck replay, DigestWorker worker) {}
