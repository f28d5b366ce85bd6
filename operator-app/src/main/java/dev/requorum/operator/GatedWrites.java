package dev.requorum.operator;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.function.Predicate;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;

/**
 * Asks the gate before each request to the API server that is no GET. It asks when the request has
 * its connection, and again for each retry.
 */
record GatedWrites(Predicate<String> gate) {

  /** No caller repeats a request after this status, or concludes anything about the object. */
  private static final int LOCKED = 423;

  private static final String STATUS =
      """
      {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": %d,
       "message": "not sent, because this operator does not lead"}"""
          .formatted(LOCKED);

  /** OkHttp tries no other address after a ProtocolException. */
  private static final class Refused extends ProtocolException {
    private static final long serialVersionUID = 1;
  }

  void addTo(OkHttpClient.Builder http) {
    http.addInterceptor(GatedWrites::answerRefusal).addNetworkInterceptor(this::sendIfPermitted);
  }

  private Response sendIfPermitted(Interceptor.Chain chain) throws IOException {
    Request request = chain.request();
    if (!"GET".equals(request.method())
        && !gate.test(request.method() + " " + request.url().encodedPath())) {
      throw new Refused();
    }
    return chain.proceed(request);
  }

  /** The Kubernetes client would repeat a request that ends with an exception. */
  private static Response answerRefusal(Interceptor.Chain chain) throws IOException {
    try {
      return chain.proceed(chain.request());
    } catch (Refused e) {
      return new Response.Builder()
          .request(chain.request())
          .protocol(Protocol.HTTP_1_1)
          .code(LOCKED)
          .message("Locked")
          .body(ResponseBody.create(STATUS, MediaType.get("application/json")))
          .build();
    }
  }
}
