<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>raft-transport-netty</artifactId>
  <name>Quorate Netty Transport</name>
  <description>Transport for Quorate over TCP or TLS: Netty with a protobuf wire format.</description>

  <properties>
    <native.modules>ALL-UNNAMED,io.netty.common</native.modules>
    <core.exports>io.quorate/io.quorate.core=io.quorate.transport.netty</core.exports>
    <core.api.exports>io.quorate/io.quorate.core.api=io.quorate.transport.netty</core.api.exports>
    <oldest.protobuf.jar>${project.build.directory}/oldest/protobuf-java-${protoc.version}.jar</oldest.protobuf.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <!-- Maven chooses the version of each jar by the nearest declaration. If netty-handler brought the
         others, a library that is listed before Quorate could put older ones underneath it. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-base</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>

    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-protobuf</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protoc.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/oldest</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Classes that are compiled against protobuf-java 3.25 run on 4.x, but not the reverse. -->
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>--patch-module=com.google.protobuf=${oldest.protobuf.jar}</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <!-- StrangerProperties calls the core, which is exported to the test tools only. -->
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>--add-exports</arg>
                <arg>${core.exports}</arg>
                <arg>--add-exports</arg>
                <arg>${core.api.exports}</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protoc>${protoc.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}/src/main/proto</sourceDirectory>
          </sourceDirectories>
          <failOnMissingSources>false</failOnMissingSources>
        </configuration>
        <executions>
          <execution>
            <id>wire-format</id>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Surefire opens only the packages with tests, but JUnit and Netty also create objects from "fixtures". -->
          <argLine>@{argLine} ${test.compiler} ${test.jvm} --enable-native-access=${native.modules} --add-exports ${core.exports} --add-exports ${core.api.exports}
            --add-opens io.quorate.transport.netty/io.quorate.transport.netty.fixtures=ALL-UNNAMED,io.netty.common</argLine>
          <systemPropertyVariables>
            <io.netty.leakDetection.level>paranoid</io.netty.leakDetection.level>
            <io.netty.customResourceLeakDetector>io.quorate.transport.netty.fixtures.RecordingLeakDetector</io.netty.customResourceLeakDetector>
            <expected.netty>${netty.version}</expected.netty>
            <expected.protobuf>${protobuf.version}</expected.protobuf>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>io.quorate.transport.netty.*</excludePackageNames>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The demo does not build the modules that only tests need. -->
      <id>test-tools</id>
      <activation>
        <property>
          <name>!demo</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.quorate</groupId>
          <artifactId>raft-testing</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The oldest protobuf-java has no module name, so only the tests get it, on the class path. -->
      <id>oldest</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <useModulePath>false</useModulePath>
              <argLine>${test.compiler} ${test.jvm} --enable-native-access=ALL-UNNAMED</argLine>
              <classpathDependencyExcludes>com.google.protobuf:protobuf-java</classpathDependencyExcludes>
              <additionalClasspathElements>${oldest.protobuf.jar}</additionalClasspathElements>
              <systemPropertyVariables>
                <expected.protobuf>${protoc.version}</expected.protobuf>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
