// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Checks the POMs of the modules that a release publishes. */
class PublishedPomsTest {
  private static final List<String> LIBRARIES = List.of(
      "raft-core",
      "raft-rehearsal",
      "raft-testing",
      "raft-micrometer",
      "raft-structures",
      "raft-sqlite",
      "raft-json",
      "raft-transport-netty",
      "raft-storage-rocksdb",
      "quorate-cli",
      "quorate-spring-boot-starter");

  /** The published POMs by their artifact ids. */
  private static final Map<String, Document> POMS = new TreeMap<>();

  @BeforeAll
  static void readPoms() throws Exception {
    read(Path.of("../.."));
  }

  private static void read(Path module) throws Exception {
    Document pom = DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(module.resolve("pom.xml").toFile());
    if (!select(pom, "/project/properties/maven.deploy.skip").contains("true")) {
      POMS.put(select(pom, "/project/artifactId").get(0), pom);
    }
    for (String child : select(pom, "//modules/module")) {
      read(module.resolve(child));
    }
  }

  private static List<String> select(Document pom, String path) throws Exception {
    NodeList nodes = (NodeList)
        XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(i -> nodes.item(i).getTextContent())
        .toList();
  }

  @Test
  void noExampleOrTestSuiteIsPublished() {
    List<String> expected = new ArrayList<>(LIBRARIES);
    expected.addAll(List.of("quorate-parent", "raft-bom"));
    assertThat(POMS.keySet()).hasSameElementsAs(expected);
  }

  @Test
  void theBomHasEveryLibrary() throws Exception {
    assertThat(select(POMS.get("raft-bom"), "//dependencyManagement//artifactId"))
        .hasSameElementsAs(LIBRARIES);
  }

  /** Gradle would put the POM on the class path, where compilers fail to read it as a zip file. */
  @Test
  void noDependencyIsAPom() throws Exception {
    for (var pom : POMS.entrySet()) {
      assertThat(select(pom.getValue(), "//dependency[type='pom'][not(scope='import')]/artifactId"))
          .as("the dependencies of %s with the type pom", pom.getKey())
          .isEmpty();
    }
  }
}
