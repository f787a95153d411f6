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

  <!-- Maven chooses the version of each jar separately: the nearest declaration wins, and then the
       first. If the transport declared Netty itself, it would win some jars and lose others to Vert.x
       or gRPC, and a mixture of Netty 4.1 and 4.2 does not run. This POM and the one below it move our
       declaration two levels away, so that the other library chooses all jars, in either order.

       Both artifacts are jars without classes. Gradle would put a dependency of the type "pom" on the
       class path, where the Kotlin compiler fails to read it as a zip file. -->
  <artifactId>raft-netty-libraries</artifactId>
  <name>Quorate Netty Libraries</name>
  <description>Lets an application's other dependencies choose the version of Netty. Only raft-transport-netty uses it.</description>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>raft-netty-jars</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.quorate.netty.libraries</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven Central requires sources and Javadoc for every jar, and accepts placeholders. -->
      <id>release</id>
      <properties>
        <maven.source.forceCreation>true</maven.source.forceCreation>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
