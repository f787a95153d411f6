// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.FeatureSpecificTestSuiteBuilder;
import com.google.common.collect.testing.ListTestSuiteBuilder;
import com.google.common.collect.testing.MapTestSuiteBuilder;
import com.google.common.collect.testing.NavigableMapTestSuiteBuilder;
import com.google.common.collect.testing.NavigableSetTestSuiteBuilder;
import com.google.common.collect.testing.QueueTestSuiteBuilder;
import com.google.common.collect.testing.SetTestSuiteBuilder;
import com.google.common.collect.testing.TestStringListGenerator;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.TestStringQueueGenerator;
import com.google.common.collect.testing.TestStringSetGenerator;
import com.google.common.collect.testing.TestStringSortedMapGenerator;
import com.google.common.collect.testing.TestStringSortedSetGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.Feature;
import com.google.common.collect.testing.features.ListFeature;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.features.SetFeature;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import junit.framework.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each tracked collection and its views pass the suites that Guava has for the JDK's class. */
@Tag("slow")
@SuppressWarnings({"unchecked", "JdkObsolete", "TypeParameterUnusedInFormals"})
class CollectionSuitesTest {
  private static final Feature<?>[] LISTS = {
    ListFeature.GENERAL_PURPOSE,
    CollectionFeature.ALLOWS_NULL_VALUES,
    CollectionSize.ANY,
    CollectionFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION,
    CollectionFeature.SERIALIZABLE
  };

  private static final Feature<?>[] ORDERED = {
    CollectionFeature.GENERAL_PURPOSE, CollectionFeature.KNOWN_ORDER, CollectionSize.ANY
  };

  private static final Feature<?> FAILS_FAST =
      CollectionFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION;

  private static final Feature<?>[] MAPS = {
    MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE, CollectionSize.ANY
  };

  private static final Feature<?>[] WITH_NULLS = {
    MapFeature.ALLOWS_NULL_KEYS,
    MapFeature.ALLOWS_NULL_VALUES,
    MapFeature.ALLOWS_ANY_NULL_QUERIES,
    MapFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION
  };

  @ParameterizedTest
  @EnumSource
  @Tag("thorough")
  void behavesAsTheClassOfTheJdk(Kind kind) {
    assertThat(Kind.of(kind.type())).as("the shell on this JDK").isEqualTo(kind);
    TestResult result = new TestResult();
    for (var suite : suitesOf(kind)) {
      suite.named(kind.name()).createTestSuite().run(result);
    }
    assertThat(Stream.of(result.errors(), result.failures())
            .flatMap(each -> Collections.list(each).stream())
            .limit(20))
        .map(failure -> failure.failedTest() + ": " + failure.thrownException())
        .isEmpty();
    assertThat(result.runCount()).isGreaterThan(100);
  }

  private static List<FeatureSpecificTestSuiteBuilder<?, ?>> suitesOf(Kind kind) {
    return switch (kind) {
      case ARRAY_LIST -> List.of(list(kind).withFeatures(LISTS));
      case LINKED_LIST ->
        List.of(
            list(kind).withFeatures(LISTS),
            queue(kind)
                .withFeatures(ORDERED)
                .withFeatures(CollectionFeature.ALLOWS_NULL_VALUES)
                .skipCollectionTests());
      case ARRAY_DEQUE -> List.of(queue(kind).withFeatures(ORDERED));
      case HEAP ->
        List.of(queue(kind)
            .withFeatures(CollectionFeature.GENERAL_PURPOSE, CollectionSize.ANY, FAILS_FAST));
      case TREE_SET -> List.of(sortedSet(kind).withFeatures(ORDERED).withFeatures(FAILS_FAST));
      case LINKED_SET ->
        List.of(set(kind)
            .withFeatures(ORDERED)
            .withFeatures(
                FAILS_FAST, CollectionFeature.ALLOWS_NULL_VALUES, CollectionFeature.SERIALIZABLE));
      case HASH_SET ->
        List.of(set(kind)
            .withFeatures(
                SetFeature.GENERAL_PURPOSE,
                CollectionSize.ANY,
                FAILS_FAST,
                CollectionFeature.ALLOWS_NULL_VALUES));
      case TREE_MAP ->
        List.of(sortedMap(kind)
            .withFeatures(MAPS)
            .withFeatures(
                CollectionFeature.KNOWN_ORDER,
                MapFeature.ALLOWS_NULL_VALUES,
                MapFeature.FAILS_FAST_ON_CONCURRENT_MODIFICATION));
      case LINKED_MAP ->
        List.of(map(kind)
            .withFeatures(MAPS)
            .withFeatures(WITH_NULLS)
            .withFeatures(CollectionFeature.KNOWN_ORDER));
      case HASH_MAP -> List.of(map(kind).withFeatures(MAPS).withFeatures(WITH_NULLS));
      case CONCURRENT_MAP -> List.of(map(kind).withFeatures(MAPS));
    };
  }

  private static <C extends Collection<String>> C filled(Kind kind, String[] elements) {
    C collection = (C) Store.empty(kind).newShell();
    Collections.addAll(collection, elements);
    return collection;
  }

  private static <M extends Map<String, String>> M filled(
      Kind kind, Map.Entry<String, String>[] entries) {
    M map = (M) Store.empty(kind).newShell();
    Stream.of(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
    return map;
  }

  private static ListTestSuiteBuilder<String> list(Kind kind) {
    return ListTestSuiteBuilder.using(new TestStringListGenerator() {
      @Override
      protected List<String> create(String[] elements) {
        return filled(kind, elements);
      }
    });
  }

  private static QueueTestSuiteBuilder<String> queue(Kind kind) {
    return QueueTestSuiteBuilder.using(new TestStringQueueGenerator() {
      @Override
      protected Queue<String> create(String[] elements) {
        return filled(kind, elements);
      }
    });
  }

  private static SetTestSuiteBuilder<String> set(Kind kind) {
    return SetTestSuiteBuilder.using(new TestStringSetGenerator() {
      @Override
      protected Set<String> create(String[] elements) {
        return filled(kind, elements);
      }
    });
  }

  private static SetTestSuiteBuilder<String> sortedSet(Kind kind) {
    return NavigableSetTestSuiteBuilder.using(new TestStringSortedSetGenerator() {
      @Override
      protected SortedSet<String> create(String[] elements) {
        return filled(kind, elements);
      }
    });
  }

  private static MapTestSuiteBuilder<String, String> map(Kind kind) {
    return MapTestSuiteBuilder.using(new TestStringMapGenerator() {
      @Override
      protected Map<String, String> create(Map.Entry<String, String>[] entries) {
        return filled(kind, entries);
      }
    });
  }

  private static MapTestSuiteBuilder<String, String> sortedMap(Kind kind) {
    return NavigableMapTestSuiteBuilder.using(new TestStringSortedMapGenerator() {
      @Override
      protected SortedMap<String, String> create(Map.Entry<String, String>[] entries) {
        return filled(kind, entries);
      }
    });
  }
}
