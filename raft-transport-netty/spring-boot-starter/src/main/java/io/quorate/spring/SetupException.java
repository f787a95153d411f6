// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** A mistake in the properties or the beans of an application, which prevents its start. */
final class SetupException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String problem;
  private final String advice;

  SetupException(String problem, String advice) {
    super(problem + " " + advice);
    this.problem = problem;
    this.advice = advice;
  }

  static SetupException contradiction(String one, String other, String reason) {
    return new SetupException(
        one + " contradicts " + other + ", because " + reason + ".", "Remove one or the other.");
  }

  /** Lets Spring Boot print the problem and the advice instead of a stack trace. */
  static final class Analyzer extends AbstractFailureAnalyzer<SetupException> {
    @Override
    protected FailureAnalysis analyze(Throwable root, SetupException cause) {
      return new FailureAnalysis(cause.problem, cause.advice, cause);
    }
  }
}
