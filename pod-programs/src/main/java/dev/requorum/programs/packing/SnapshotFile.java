package dev.requorum.programs.packing;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import dev.requorum.ports.task.SnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Turns a snapshot into the file of a backup, and back. The programs gzip, zstd and age open such
 * files, too.
 */
public record SnapshotFile(SnapshotFormat format, AgeKeys keys) {
  private static final int BUFFER = 1 << 16;
  private static final int FASTEST_ZSTD = 1;

  /** The file is complete when the result is closed, which closes {@code file}. */
  public OutputStream packing(OutputStream file) throws IOException {
    OutputStream out = format.encrypted() ? keys.encrypting(file) : file;
    return switch (format.compression()) {
      case GZIP -> new FastGzip(out);
      case ZSTD -> new ZstdOutputStreamNoFinalizer(out, FASTEST_ZSTD).setChecksum(true);
    };
  }

  /**
   * This, and reading the result, throw {@link IOException} if the file is damaged or no key fits.
   */
  public InputStream unpacking(InputStream file) throws IOException {
    InputStream in = format.encrypted() ? keys.opening(file) : file;
    return switch (format.compression()) {
      case GZIP -> new GZIPInputStream(in, BUFFER);
      case ZSTD -> new ZstdInputStreamNoFinalizer(in);
    };
  }

  /** Four times faster than the default, and the file is a fifth larger. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
