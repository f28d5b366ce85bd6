package dev.requorum.programs.packing;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/**
 * Takes gzip, zstd, zip and tar off a stream, in any order, and passes on each file that is left.
 * It tells formats by their content, and writes nothing, so no name in an archive becomes a path.
 */
public record Unpacking(Receiver receiver) {

  private static final int BUFFER = 1 << 16;

  /** Enough to tell each format: the header of a tar. */
  private static final int START = 512;

  /** A packed snapshot in a packed archive has three. What lies deeper is passed on as it is. */
  private static final int MOST_LAYERS = 5;

  private static final int LONGEST_PADDING = 1 << 20;

  public interface Receiver {

    /**
     * Gets a file that is not packed.
     *
     * @param entry its name in an archive; empty text if it is in none
     * @param start its first bytes, which the content has too
     */
    void accept(String entry, byte[] start, InputStream content) throws IOException;
  }

  public void read(InputStream packed) throws IOException {
    read("", packed, MOST_LAYERS);
  }

  private void read(String entry, InputStream source, int layers) throws IOException {
    InputStream content = new BufferedInputStream(source, BUFFER);
    content.mark(START);
    byte[] start = content.readNBytes(START);
    content.reset();
    if (layers == 0 || !unpack(entry, start, new Borrowed(content), layers - 1)) {
      receiver.accept(entry, start, content);
    }
  }

  /** Returns false, and reads nothing, if the content is not packed. */
  private boolean unpack(String entry, byte[] start, InputStream content, int layers)
      throws IOException {
    if (GzipCompressorInputStream.matches(start, start.length)) {
      try (var gzip = new GZIPInputStream(content, BUFFER)) {
        read(entry, gzip, layers);
      }
    } else if (ZstdUtils.matches(start, start.length)) {
      try (var zstd = new ZstdInputStreamNoFinalizer(content)) {
        read(entry, zstd, layers);
      }
    } else if (ZipArchiveInputStream.matches(start, start.length)) {
      readZip(content, layers);
    } else if (TarArchiveInputStream.matches(start, start.length)) {
      try (var tar = new TarArchiveInputStream(content)) {
        for (var next = tar.getNextEntry(); next != null; next = tar.getNextEntry()) {
          read(next.getName(), tar, layers);
        }
      }
      content.readNBytes(LONGEST_PADDING); // if the tar is packed, a checksum follows
    } else {
      return false;
    }
    return true;
  }

  /** Java's own reader refuses what zip makes of a pipe. This one does not check the CRC. */
  private void readZip(InputStream content, int layers) throws IOException {
    try (var zip = new ZipArchiveInputStream(content)) {
      ZipArchiveEntry next = zip.getNextEntry();
      while (next != null) {
        ZipArchiveEntry entry = next;
        var checked = new CheckedInputStream(zip, new CRC32());
        read(entry.getName(), checked, layers);
        boolean readToItsEnd = checked.read() < 0;
        next = zip.getNextEntry(); // the CRC of an entry may follow its content
        if (readToItsEnd && checked.getChecksum().getValue() != entry.getCrc()) {
          throw new ZipException("the CRC of %s is wrong".formatted(entry.getName()));
        }
      }
    }
  }

  /** Stays open for the entries that follow. */
  private static final class Borrowed extends FilterInputStream {

    Borrowed(InputStream content) {
      super(content);
    }

    /** Java's gzip looks for another part of the file only if there are bytes at hand. */
    @Override
    public int available() {
      return 1;
    }

    @Override
    public void close() {}
  }
}
