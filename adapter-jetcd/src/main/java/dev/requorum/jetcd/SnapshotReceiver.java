package dev.requorum.jetcd;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the parts of a snapshot in the thread that receives them. They have 32 KiB, and to hand
 * each to another thread takes longer than to write it.
 */
final class SnapshotReceiver implements StreamObserver<SnapshotResponse> {
  private final FileChannel file;
  private final MemberContent.SnapshotProgress progress;
  private final CompletableFuture<Long> done = new CompletableFuture<>();
  private long bytes;

  SnapshotReceiver(FileChannel file, MemberContent.SnapshotProgress progress) {
    this.file = file;
    this.progress = progress;
  }

  /**
   * Gives the size of the snapshot. It fails with {@link UncheckedIOException} if the file does.
   */
  CompletableFuture<Long> ask(MemberChannel channel, Metadata headers, TimeLimit limit) {
    MaintenanceGrpc.newStub(channel.channel())
        .withDeadline(limit.deadline())
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .snapshot(SnapshotRequest.getDefaultInstance(), this);
    return done;
  }

  @Override
  public void onNext(SnapshotResponse part) {
    try {
      ByteBuffer blob = part.getBlob().asReadOnlyByteBuffer();
      while (blob.hasRemaining()) {
        bytes += file.write(blob, bytes);
      }
    } catch (IOException e) {
      var unwritten = new UncheckedIOException(e);
      done.completeExceptionally(unwritten);
      throw unwritten; // gRPC ends the call
    }
    progress.saved(bytes, bytes + part.getRemainingBytes());
  }

  @Override
  public void onError(Throwable failure) {
    done.completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {
    if (bytes == 0) {
      onError(Status.DATA_LOSS.withDescription("it is empty").asRuntimeException());
    } else {
      done.complete(bytes);
    }
  }
}
