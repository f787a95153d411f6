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

  <artifactId>raft-core</artifactId>
  <name>Quorate Core</name>
  <description>Raft consensus: the algorithm, its runtime and plug points.</description>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- Only Quorate's own modules use these packages. -->
          <excludePackageNames>io.quorate.client:io.quorate.concurrent:io.quorate.core:io.quorate.core.*:io.quorate.log.*:io.quorate.runtime:io.quorate.runtime.*:io.quorate.session:io.quorate.text:io.quorate.directory:io.quorate.http:io.quorate.repair</excludePackageNames>
          <!-- The "Use" pages would show the internal types, although these have the tag @hidden. -->
          <use>false</use>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
