package dev.requorum.jetcd;

import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Asks a gate before each call. It does so in the place of credentials, because gRPC asks for those
 * last, after any wait for a name or a connection.
 */
final class GatedCalls extends CallCredentials implements ClientInterceptor {

  private static final Status REFUSED =
      Status.UNAVAILABLE.withDescription("not sent, because this process does not lead");

  private final Predicate<String> gate;

  GatedCalls(Predicate<String> gate) {
    this.gate = gate;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return next.newCall(method, options.withCallCredentials(this));
  }

  @Override
  public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
    if (gate.test(call.getMethodDescriptor().getFullMethodName() + " at " + call.getAuthority())) {
      applier.apply(new Metadata());
    } else {
      applier.fail(REFUSED);
    }
  }
}
