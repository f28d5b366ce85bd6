package dev.requorum.operator.objects;

import dev.requorum.fabric8.internal.ApiFailure;
import dev.requorum.operator.objects.Ensured.Refusal;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.Supplier;

/** The API server did not take an object, or a change of it. */
final class ApplyFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String object;
  private final KubernetesClientException answer;

  ApplyFailedException(HasMetadata object, KubernetesClientException answer) {
    super(
        "%s was refused: %s".formatted(Ownership.describe(object), ApiFailure.inWords(answer)),
        answer);
    this.object = Ownership.describe(object);
    this.answer = answer;
  }

  static <T> T write(HasMetadata object, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      throw new ApplyFailedException(object, e);
    }
  }

  /** What the answer means. Throws {@link PortFailure} if it says nothing about the object. */
  Ensured meaning() {
    int code = answer.getCode();
    if (code == HttpURLConnection.HTTP_CONFLICT) {
      return new Ensured.Overtaken();
    }
    if (code >= 400 && code < 500 && !ApiFailure.isTooBusy(answer)) {
      return new Refusal(Reason.ACT_REFUSED, String.valueOf(getMessage()));
    }
    throw new PortFailure("apply " + object, answer);
  }
}
