// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** State machines that Spring wraps in a proxy, as it does for a repository or a cache. */
@Tag("slow")
class ProxiedMachineTest {
  @RegisterExtension
  final Applications applications = new Applications();

  @TempDir
  Path directory;

  static class Names extends SqliteStateMachine<String, Integer> {
    Names(Path directory) throws IOException {
      super(directory);
    }

    @Override
    protected Integer apply(Connection db, Entry<String> name) throws SQLException {
      update(db, "CREATE TABLE IF NOT EXISTS name (name TEXT)");
      return update(db, "INSERT INTO name VALUES (?)", name.command());
    }

    @Override
    protected Integer onViolation(String name, SQLException violation) {
      return 0;
    }
  }

  static class Length implements StateMachine<String, Integer> {
    @Override
    public Integer apply(Entry<String> entry) {
      return entry.command().length();
    }

    @Override
    public final int version() {
      return 1;
    }
  }

  /** Creates proxies, and records the methods for which their advice has run. */
  static class Advice {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @SuppressWarnings("unchecked") // The tests ask for a type that the proxy has.
    <T> T around(T target, boolean isSubclass) {
      ProxyFactory factory = new ProxyFactory(target);
      factory.setProxyTargetClass(isSubclass);
      factory.addAdvice((MethodInterceptor) call -> {
        calls.add(call.getMethod().getName());
        return call.proceed();
      });
      return (T) factory.getProxy();
    }
  }

  private static Names namesIn(Environment settings) throws IOException {
    return new Names(Path.of(settings.getRequiredProperty("directory")));
  }

  static class SqliteSubclass {
    @Bean
    Names names(Advice advice, Environment settings) throws IOException {
      return advice.around(advice.around(namesIn(settings), true), true);
    }
  }

  static class SqliteInterfaces {
    @Bean
    StateMachine<String, Integer> names(Advice advice, Environment settings) throws IOException {
      return advice.<StateMachine<String, Integer>>around(namesIn(settings), false);
    }
  }

  static class PlainSubclass {
    @Bean
    Length length(Advice advice) {
      return advice.around(new Length(), true);
    }
  }

  @SuppressWarnings("unchecked") // Each of these state machines takes strings.
  private ConfigurableApplicationContext proposeTo(Class<?> beans) {
    var application = applications.start(List.of(Advice.class, beans), "directory=" + directory);
    RaftNode<String, Integer> node = application.getBean(RaftNode.class);
    assertThat(node.propose("A").join().result()).isEqualTo(1);
    return application;
  }

  @Test
  void aSqliteMachineAppliesAndReadsBehindSubclasses() {
    Names names = proposeTo(SqliteSubclass.class).getBean(Names.class);
    String name =
        names.read(db -> db.createStatement().executeQuery("SELECT * FROM name").getString(1));
    assertThat(name).isEqualTo("A");
  }

  @Test
  void aSqliteMachineAppliesBehindAProxyOfInterfaces() {
    assertThat(proposeTo(SqliteInterfaces.class).getBean(Advice.class).calls)
        .doesNotContain("apply");
  }

  @Test
  void aSubclassOfAnotherMachineKeepsItsAdvice() {
    assertThat(proposeTo(PlainSubclass.class).getBean(Advice.class).calls).contains("apply");
  }

  @Test
  void aNodeOfOnesOwnAsksForTheTarget() throws Exception {
    RaftServer server = applications.start(List.of()).getBean(RaftServer.class);
    Names target = new Names(directory);
    Names proxy = new Advice().around(target, true);
    assertThatThrownBy(() -> server.node(5, proxy, Codec.utf8()).start())
        .hasStackTraceContaining("is a proxy, which has no database");
    target.onClosed();
  }
}
