package dev.requorum.programs.save;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.programs.bucket.Bucket;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Writes to another stream in a thread of its own, so that the caller packs the next bytes while
 * the bucket takes the former ones. A later call throws what an earlier write has failed with.
 */
final class WriteBehind extends OutputStream {
  private static final int PIECE = 1 << 18;

  /** As much as the bucket sends with one request. */
  private static final int MOST_PIECES = Bucket.PART_BYTES / PIECE;

  private final OutputStream out;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setDaemon(true).setNameFormat("write-behind").build());
  private final Deque<Future<?>> waiting = new ArrayDeque<>();
  private ByteBuffer piece = ByteBuffer.allocate(PIECE);
  private boolean failed;

  WriteBehind(OutputStream out) {
    this.out = out;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int next = Math.min(length - done, piece.remaining());
      piece.put(bytes, offset + done, next);
      done += next;
      if (!piece.hasRemaining()) {
        passOn(MOST_PIECES);
      }
    }
  }

  /** Returns when all is written. It leaves the other stream open. */
  @Override
  public void close() throws IOException {
    try {
      if (!writer.isShutdown()) {
        passOn(0);
      }
    } finally {
      writer.shutdown();
    }
  }

  private void passOn(int mayWait) throws IOException {
    ByteBuffer full = piece;
    piece = ByteBuffer.allocate(PIECE);
    waiting.add(writer.submit(() -> writeUnlessFailed(full)));
    while (waiting.size() > mayWait) {
      try {
        Uninterruptibles.getUninterruptibly(waiting.remove());
      } catch (ExecutionException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        Throwables.throwIfInstanceOf(cause, IOException.class);
        Throwables.throwIfUnchecked(cause);
        throw new IOException(cause);
      }
    }
  }

  private boolean writeUnlessFailed(ByteBuffer full) throws IOException {
    if (!failed) {
      failed = true;
      out.write(full.array(), full.arrayOffset(), full.position());
      failed = false;
    }
    return failed;
  }
}
