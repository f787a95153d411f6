// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.log.SegmentLog;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
class SegmentLogContractTest {

  @TestFactory
  Stream<DynamicTest> keepsTheContract() {
    return LogStorageContract.checks(() -> Place.inTemporaryDirectory(SegmentLog::open)).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }
}
