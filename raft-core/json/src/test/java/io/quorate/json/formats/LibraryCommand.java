// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.formats.Library.Acquired;
import io.quorate.json.formats.Library.Book;
import io.quorate.json.formats.Library.Fined;
import io.quorate.json.formats.Library.Isbn;
import io.quorate.json.formats.Library.Lent;
import io.quorate.json.formats.Library.Loan;
import io.quorate.json.formats.Library.Medium;
import io.quorate.json.formats.Library.Meter;
import io.quorate.json.formats.Library.Request;
import io.quorate.json.formats.Library.Shelf;
import io.quorate.json.formats.Library.Shelved;
import io.quorate.json.formats.Library.Wish;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A command of the {@link Library}. Stored logs have these records, so never change them. */
@SuppressWarnings("JavaUtilDate")
sealed interface LibraryCommand<R> extends TypedCommand<Library, R> {
  /** Stores a mutable object with a new hash table, and enters it into the index. */
  record Acquire(String isbn, String author, Medium medium, List<String> tags)
      implements LibraryCommand<Book> {
    @Override
    public Book apply(Library library, CommandContext context) {
      Book book = new Book();
      book.isbn = new Isbn(isbn);
      book.author = author;
      book.copies = 2;
      book.tags.addAll(tags);
      library.books.put(isbn, book);
      library.index(book);
      library.stock.merge(medium, 1, Integer::sum);
      library.journal.add("acquired " + book);
      library.announce(new Acquired(book.isbn, medium), context);
      return book;
    }
  }

  /** Fills hash tables and counters. */
  record Enrol(List<String> names) implements LibraryCommand<Long> {
    @Override
    public Long apply(Library library, CommandContext context) {
      for (String name : names) {
        long id = library.lastId.incrementAndGet();
        library.members.add(name);
        library.lockers.put((int) (id * 7 % 23), name);
        library.wishes.add(new Wish(name, "title-" + id % 3));
        library.tickets.add(id * 5 % 13);
        library.visits.computeIfAbsent(name, any -> new AtomicLong()).addAndGet(id);
      }
      return library.lastId.get();
    }
  }

  /** Removes the first element of several collections. */
  record ServeNext() implements LibraryCommand<String> {
    @Override
    public String apply(Library library, CommandContext context) {
      var wishes = library.wishes.iterator();
      Wish wish = wishes.next();
      wishes.remove();
      Integer locker = library.lockers.keySet().iterator().next();
      library.visits.get(wish.member()).incrementAndGet();
      return wish + " " + library.lockers.remove(locker) + " " + library.tickets.poll();
    }
  }

  /** Replaces a hash table by a new one, and iterates that table at once. */
  record Fine(Map<String, BigDecimal> amounts) implements LibraryCommand<Map<String, BigDecimal>> {
    @Override
    public Map<String, BigDecimal> apply(Library library, CommandContext context) {
      Map<String, BigDecimal> next = new HashMap<>();
      library.fines.forEach(next::put);
      amounts.forEach((name, amount) -> next.merge(name, amount, BigDecimal::add));
      library.fines = next;
      library.journal.add("fined " + amounts.keySet() + " of " + library.fines.keySet());
      context.emit(new Fined(next));
      return next;
    }
  }

  /** Changes values through the entries of a hash table, whose order decides who gains. */
  record Waive(BigDecimal total) implements LibraryCommand<List<String>> {
    @Override
    public List<String> apply(Library library, CommandContext context) {
      List<String> waived = new ArrayList<>();
      BigDecimal left = total;
      for (Map.Entry<String, BigDecimal> fine : library.fines.entrySet()) {
        BigDecimal part = left.min(fine.getValue());
        fine.setValue(fine.getValue().subtract(part));
        left = left.subtract(part);
        waived.add(fine.getKey() + " " + part);
      }
      library.fines.values().removeIf(amount -> amount.signum() == 0);
      return waived;
    }
  }

  /** Changes the list and the hash table of a record, also after its event. */
  record Shelve(String name, List<String> titles) implements LibraryCommand<Shelf> {
    @Override
    public Shelf apply(Library library, CommandContext context) {
      Shelf shelf = library.shelves.computeIfAbsent(
          name, any -> new Shelf("hall", new ArrayList<>(), new HashMap<>()));
      shelf.titles().addAll(titles);
      context.emit(new Shelved(shelf));
      titles.forEach(title -> shelf.counts().merge(title, 1, Integer::sum));
      shelf.titles().sort(Comparator.reverseOrder());
      shelf.titles().subList(0, 1).clear();
      return shelf;
    }
  }

  /** Stores a new record with the collections of an old one, which stays if the names differ. */
  record MoveShelf(String from, String to, String room) implements LibraryCommand<Shelf> {
    @Override
    public Shelf apply(Library library, CommandContext context) {
      Shelf old = library.shelves.get(from);
      return library.shelves.put(to, new Shelf(room, old.titles(), old.counts()));
    }
  }

  /** Stores one record in two places, and then changes it. */
  record Ask(String id) implements LibraryCommand<Request> {
    @Override
    public Request apply(Library library, CommandContext context) {
      Request request = new Request(id, new ArrayList<>(), new Date(library.lastId.get()));
      library.pending.put(id, request);
      library.archive.add(request);
      request.notes().add("asked");
      return request;
    }
  }

  /** Changes a shared record in one of its places. */
  record Remind(String id) implements LibraryCommand<List<Request>> {
    @Override
    public List<Request> apply(Library library, CommandContext context) {
      Request request = library.pending.get(id);
      request.notes().add("reminded");
      request.since().setTime(request.since().getTime() + 1000);
      return library.archive;
    }
  }

  /** Changes a shared record that has left its other place. */
  record Settle(String id) implements LibraryCommand<Request> {
    @Override
    public Request apply(Library library, CommandContext context) {
      Request request = library.pending.remove(id);
      library.archive.stream()
          .filter(each -> each.id().equals(id))
          .forEach(each -> each.notes().add("settled"));
      return request;
    }
  }

  /** Stores a record with a counter twice. */
  record AddMeter(String name) implements LibraryCommand<Boolean> {
    @Override
    public Boolean apply(Library library, CommandContext context) {
      Meter meter = new Meter(name, new AtomicLong());
      return library.meters.addAll(List.of(meter, meter));
    }
  }

  record Count(int meter) implements LibraryCommand<List<Meter>> {
    @Override
    public List<Meter> apply(Library library, CommandContext context) {
      library.meters.get(meter).count().incrementAndGet();
      return library.meters;
    }
  }

  /** Changes objects that it reaches only through the index, and then the index. */
  record Rename(String author, String name) implements LibraryCommand<List<String>> {
    @Override
    public List<String> apply(Library library, CommandContext context) {
      for (Book book : library.byAuthor.remove(author)) {
        book.author = name;
        book.tags.add("by-" + author);
        library.index(book);
      }
      return List.copyOf(library.byAuthor.keySet());
    }
  }

  /**
   * Gives all its loans the same deadline. Refuses an unknown book after it has lent the others.
   */
  record Lend(String member, List<String> isbns, Duration time) implements LibraryCommand<Instant> {
    @Override
    public Instant apply(Library library, CommandContext context) {
      Instant until = context.time().plus(time);
      for (String isbn : isbns) {
        Loan loan = new Loan(library.lastId.incrementAndGet(), isbn, member);
        Book book = library.book(isbn);
        book.loansByCopies[Math.floorMod(book.copies--, 3)]++;
        book.lastReader = Optional.of(member);
        library.loans.computeIfAbsent(until, any -> new ArrayList<>()).add(loan);
        library.announce(new Lent(loan, until), context);
      }
      return until;
    }
  }

  /** Changes each kind of state and emits events, and then refuses or throws. */
  record Abort(String name, boolean isRefused) implements LibraryCommand<Void> {
    @Override
    public Void apply(Library library, CommandContext context) {
      new ServeNext().apply(library, context);
      new Enrol(List.of(name)).apply(library, context);
      new Acquire(name, name, Medium.AUDIO, List.of("lost")).apply(library, context);
      new Shelve(library.shelves.firstKey(), List.of(name, "x")).apply(library, context);
      new Waive(BigDecimal.ONE).apply(library, context);
      library.byAuthor.values().forEach(books -> books.get(0).copies += 10);
      throw isRefused ? new RefusedException("not today") : new IllegalStateException("a bug");
    }
  }

  /** Stores a mutable object in a second place. */
  record Alias(String isbn, String alias) implements LibraryCommand<Boolean> {
    @Override
    public Boolean apply(Library library, CommandContext context) {
      return library.books.put(alias, library.book(isbn)) == null;
    }
  }

  /** Returns the state as a command sees it. */
  record Survey() implements LibraryCommand<List<String>> {
    @Override
    public List<String> apply(Library library, CommandContext context) {
      library.journal.add("surveyed " + library.books.keySet() + " by " + library.members);
      return library.describe();
    }
  }
}
