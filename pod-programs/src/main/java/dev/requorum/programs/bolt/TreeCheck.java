package dev.requorum.programs.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks what bbolt checks whenever etcd opens its database. etcd stores no list of free pages, so
 * bbolt walks all trees. It panics if it reaches a page twice, or a key is out of order.
 */
final class TreeCheck {
  private interface Leaves {
    void accept(Page leaf) throws IOException;
  }

  private final Pages pages;
  private final BitSet reached = new BitSet();

  TreeCheck(Pages pages) {
    this.pages = pages;
  }

  /** Passes the entries of each bucket to the receiver for its name. */
  void run(Function<String, BoltFile.Entries> receivers) throws IOException {
    tree(
        pages.root(),
        leaf -> {
          if (!hasBucket(leaf)) {
            pages.odd("page %d has no buckets".formatted(leaf.number()));
            return;
          }
          for (int i = 0; i < leaf.count(); i++) {
            if (!leaf.isBucket(i)) {
              throw new DamagedFile("page %d has a key among the buckets".formatted(leaf.number()));
            }
            bucket(leaf.bucket(i), receivers.apply(UTF_8.decode(leaf.key(i)).toString()));
          }
        });
  }

  private void bucket(Page.Bucket bucket, BoltFile.Entries entries) throws IOException {
    if (bucket.root() == 0) {
      small(inside(bucket), entries);
      return;
    }
    tree(
        bucket.root(),
        leaf -> {
          if (hasBucket(leaf)) {
            throw new DamagedFile("page %d has a bucket among the keys".formatted(leaf.number()));
          }
          leaf.forEach(entries);
        });
  }

  /** bbolt may read a copy of a small bucket, so nobody knows what it finds after its end. */
  private static Page inside(Page.Bucket bucket) throws IOException {
    try {
      Page page = bucket.inside();
      if (page.end() > page.bytes().limit()) {
        throw new DamagedFile("an entry lies outside of it");
      }
      return page;
    } catch (DamagedFile e) {
      throw new NotUnderstood("etcd may never open that small bucket, but " + e.getMessage());
    }
  }

  /** bbolt does not check such a bucket. What becomes of a fault depends on what etcd looks up. */
  private void small(Page page, BoltFile.Entries entries) throws IOException {
    page.forEach(entries);
    if (page.number() != 0 || page.kind() != BoltFile.LEAF || hasBucket(page) || !isSorted(page)) {
      pages.odd("a small bucket is malformed");
    }
  }

  private void tree(long root, Leaves leaves) throws IOException {
    subtree(root, null, null, 0, leaves);
  }

  /** All keys must be at least {@code from}, and less than {@code to}. */
  private void subtree(
      long number, @Nullable ByteBuffer from, @Nullable ByteBuffer to, int depth, Leaves leaves)
      throws IOException {
    Page page = reach(number);
    int last = page.count() - 1;
    if (depth == BoltFile.DEEPEST || (last < 0 && page.kind() == BoltFile.BRANCH)) {
      throw new DamagedFile("page %d is invalid".formatted(number));
    }
    if (!isSorted(page)
        || (last >= 0 && from != null && compare(page.key(0), from) < 0)
        || (last >= 0 && to != null && compare(page.key(last), to) >= 0)) {
      throw new DamagedFile("the keys of page %d are out of order".formatted(number));
    }
    if (from != null && (last < 0 || compare(page.key(0), from) != 0)) {
      // When bbolt next changes the page, it looks for its first key in the branch.
      pages.odd("page %d does not begin with the key that leads to it".formatted(number));
    }
    if (page.kind() == BoltFile.LEAF) {
      leaves.accept(page);
      return;
    }
    for (int i = 0; i <= last; i++) {
      subtree(page.child(i), page.key(i), i == last ? to : page.key(i + 1), depth + 1, leaves);
    }
  }

  private Page reach(long number) throws IOException {
    Page page = pages.page(number);
    int end = (int) Math.min(pages.count(), number + page.overflow() + 1);
    for (int one = (int) number; one < end; one++) {
      if (reached.get(one)) {
        throw new DamagedFile("page %d is used twice".formatted(one));
      }
      reached.set(one);
    }
    return page;
  }

  private static boolean hasBucket(Page leaf) throws DamagedFile {
    for (int i = 0; i < leaf.count(); i++) {
      if (leaf.isBucket(i)) {
        return true;
      }
    }
    return false;
  }

  /** No key is empty, either. */
  private static boolean isSorted(Page page) throws DamagedFile {
    ByteBuffer previous = ByteBuffer.allocate(0);
    for (int i = 0; i < page.count(); i++) {
      ByteBuffer key = page.key(i);
      if (compare(previous, key) >= 0) {
        return false;
      }
      previous = key;
    }
    return true;
  }

  /** {@link ByteBuffer#compareTo} takes bytes as signed. */
  private static int compare(ByteBuffer one, ByteBuffer other) {
    int at = one.mismatch(other);
    return at < 0 || at == one.limit() || at == other.limit()
        ? one.limit() - other.limit()
        : Byte.compareUnsigned(one.get(at), other.get(at));
  }
}
