// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Scenario;
import io.quorate.benchmark.results.Sample;

/**
 * One of the clusters that take turns.
 *
 * @param build class path of another build of Quorate, or an empty text
 */
public record Candidate(String name, Library library, Scenario scenario, String build) {
  public static Candidate quorate(String name, Scenario scenario) {
    return new Candidate(name, Library.QUORATE, scenario, "");
  }

  public static Candidate peer(Library library, Scenario scenario) {
    return new Candidate(library.title(), library, scenario, "");
  }

  /** Returns an equal cluster. Its ratio to this one shows the noise of the measurement. */
  public Candidate control() {
    return new Candidate(Sample.CONTROL, library, scenario, build);
  }

  public boolean measuresQuorate() {
    return library == Library.QUORATE && scenario != Scenario.PLAIN_COPY;
  }

  /** Returns this candidate with the classes of another build. */
  public Candidate withBuild(String classPath) {
    return new Candidate(name + " (other build)", library, scenario, classPath);
  }
}
