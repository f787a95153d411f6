<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>raft-checkers</artifactId>
  <name>Quorate Checkers</name>
  <!-- It has no module-info, because it shares a package with raft-testing and reads the core's private fields. -->
  <description>The scenario runner, the model checker and other tools that test Quorate itself; not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <cyclonedx.skip>true</cyclonedx.skip>
    <test.compiler>${campaign.compiler}</test.compiler>
    <!-- These tests allocate much, and hardly wait. -->
    <test.collector>-XX:+UseParallelGC</test.collector>
    <forkCount>2</forkCount>
    <core.directory>${maven.multiModuleProjectDirectory}/raft-core</core.directory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>raft-testing</artifactId>
    </dependency>

    <!-- Runs unit tests against mutants. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${maven.multiModuleProjectDirectory}/raft-core/src/fixtures/java</root>
                <root>${maven.multiModuleProjectDirectory}/raft-core/testing/src/fixtures/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Copies the jars that the programs of this module need. docs/contribute/correctness.md shows the programs. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <useBaseVersion>true</useBaseVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Fails if the tests miss a branch of the core. docs/contribute/correctness.md has the command. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>report-on-raft-core</id>
                <phase>verify</phase>
                <goals>
                  <goal>report-aggregate</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>branches-of-the-core</id>
                <phase>verify</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>io.quorate.testing.BranchCoverageMain</mainClass>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>${core.directory}</argument>
                    <argument>${project.reporting.outputDirectory}/jacoco-aggregate/jacoco.xml</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Mutation tests of the core: mvn -Ppit -pl raft-examples/checkers -am test-compile.
           Set -DtargetClasses to test only some classes. -->
      <id>pit</id>
      <properties>
        <targetClasses>io.quorate.core.*</targetClasses>
        <targetTests>io.quorate.core.*,io.quorate.testing.ScenarioTest</targetTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>mutants-of-the-core</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <!-- The mutated classes and most of the tests are in raft-core. -->
              <crossModule>true</crossModule>
              <additionalClasspathElements>
                <additionalClasspathElement>${core.directory}/target/test-classes</additionalClasspathElement>
              </additionalClasspathElements>
              <excludedTestClasses>
                <param>io.quorate.core.ArchitectureTest</param>
              </excludedTestClasses>
              <jvmArgs>
                <jvmArg>-ea</jvmArg>
                <jvmArg>-Djqwik.tries.default=100</jvmArg>
                <jvmArg>-Djqwik.reporting.onlyfailures=true</jvmArg>
                <jvmArg>-Djqwik.database=target/jqwik-database-pit</jvmArg>
              </jvmArgs>
              <outputFormats>
                <param>CSV</param>
                <param>HTML</param>
              </outputFormats>
              <timestampedReports>false</timestampedReports>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
