// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One server of the job scheduler. */
@SpringBootApplication
public class JobsApplication {
  public static void main(String[] args) {
    SpringApplication.run(JobsApplication.class, args);
  }
}
