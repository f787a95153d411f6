// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A typed service with the shapes of state whose treatment decides how an old log replays. Stored
 * data has its names, its results and its events, so never change them.
 */
@SuppressWarnings("JavaUtilDate") // A date is a value that changes in place.
final class Library {
  static final TypedService<Library> SERVICE = TypedService.of(
          Library::new, LibraryCommand.class, Question.class)
      .withSetup(library -> new TreeMap<>(library.books).values().forEach(library::index))
      .withEvents(Event.class)
      .withTimedWork(Library::nextReturn, Library::takeBackOneLoan)
      .withIdempotencyKeys(Duration.ofDays(3650));

  // Hash tables. The JSON of the key 10 comes before that of 9.
  final HashMap<String, Book> books = new HashMap<>();
  final Set<String> members = new HashSet<>();
  final Map<Integer, String> lockers = new HashMap<>();
  final HashSet<Wish> wishes = new HashSet<>();
  Map<String, BigDecimal> fines = new HashMap<>();

  // Records with collections. A request can be in both places.
  final TreeMap<String, Shelf> shelves = new TreeMap<>();
  final LinkedHashMap<String, Request> pending = new LinkedHashMap<>();
  final List<Request> archive = new ArrayList<>();

  // Values that change in place.
  final AtomicLong lastId = new AtomicLong();
  final ConcurrentHashMap<String, AtomicLong> visits = new ConcurrentHashMap<>();
  final List<Meter> meters = new ArrayList<>();
  final EnumMap<Medium, Integer> stock = new EnumMap<>(Medium.class);
  final PriorityQueue<Long> tickets = new PriorityQueue<>();
  final ArrayDeque<Event> recent = new ArrayDeque<>();

  final TreeMap<Instant, List<Loan>> loans = new TreeMap<>();

  /** What the commands and the timer have seen. */
  final List<String> journal = new ArrayList<>();

  /** An index on mutable objects, through which commands change them. */
  final transient Map<String, List<Book>> byAuthor = new HashMap<>();

  Library() {
    LibraryServer.onNewState();
  }

  static final class Book {
    Isbn isbn = new Isbn("");
    String author = "";
    int copies;
    Optional<String> lastReader = Optional.empty();
    final Set<String> tags = new HashSet<>();
    final long[] loansByCopies = new long[3];

    @Override
    public String toString() {
      return List.of(isbn.text(), author, copies, lastReader, tags)
          + Arrays.toString(loansByCopies);
    }
  }

  enum Medium {
    PRINT,
    AUDIO
  }

  record Isbn(@JsonValue String text) {}

  record Wish(String member, String title) {}

  record Shelf(String room, List<String> titles, Map<String, Integer> counts) {}

  record Request(String id, List<String> notes, Date since) {
    @Override
    public String toString() {
      return id + notes + since.getTime(); // The text of a date depends on the time zone.
    }
  }

  record Meter(String name, AtomicLong count) {}

  record Loan(long id, String isbn, String member) {}

  sealed interface Event {}

  record Acquired(Isbn isbn, Medium medium) implements Event {}

  record Lent(Loan loan, Instant until) implements Event {}

  record Returned(Loan loan, Instant time, String nextReader) implements Event {}

  /** Has a shelf that its command goes on to change. */
  record Shelved(Shelf shelf) implements Event {}

  record Fined(Map<String, BigDecimal> fines) implements Event {}

  sealed interface Question<R> extends TypedQuery<Library, R> {}

  record HasReturned(String member) implements Question<Optional<String>> {
    @Override
    public Optional<String> answer(Library library) {
      return library.journal.stream()
          .filter(line -> line.startsWith(member + " returns"))
          .findAny();
    }
  }

  record Content() implements Question<List<String>> {
    @Override
    public List<String> answer(Library library) {
      List<String> lines = new ArrayList<>(library.journal);
      lines.addAll(library.describe());
      return lines;
    }
  }

  /** Returns all but the journal, with each hash table that has an order in that order. */
  List<String> describe() {
    return List.of(
        "books " + books.values(),
        "members " + members,
        "lockers " + lockers,
        "wishes " + wishes,
        "fines " + fines,
        "shelves " + shelves,
        "pending " + pending.values(),
        "archive " + archive,
        "last id " + lastId,
        "visits " + new TreeMap<>(visits),
        "meters " + meters,
        "stock " + stock,
        "tickets " + tickets,
        "recent " + recent,
        "loans " + loans,
        "by author " + byAuthor);
  }

  void index(Book book) {
    byAuthor.computeIfAbsent(book.author, any -> new ArrayList<>()).add(book);
  }

  Book book(String isbn) {
    Book book = books.get(isbn);
    if (book == null) {
      throw new RefusedException("no book " + isbn);
    }
    return book;
  }

  void announce(Event event, CommandContext context) {
    context.emit(event);
    recent.addFirst(event);
    if (recent.size() > 3) {
      recent.removeLast();
    }
  }

  Instant nextReturn() {
    return loans.isEmpty() ? null : loans.firstKey();
  }

  /** Leaves the other loans with the same deadline due. */
  void takeBackOneLoan(CommandContext context) {
    List<Loan> due = loans.firstEntry().getValue();
    Loan loan = due.remove(0);
    if (due.isEmpty()) {
      loans.pollFirstEntry();
    }
    Book book = book(loan.isbn());
    book.copies++;
    byAuthor.get(book.author).forEach(other -> other.tags.add("read-" + loan.id()));
    String next = members.iterator().next();
    members.remove(next);
    members.add(next);
    journal.add(loan.member() + " returns " + book + " as " + lastId.incrementAndGet());
    announce(new Returned(loan, context.time(), next), context);
  }
}
