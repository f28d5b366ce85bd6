package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.Supplier;

/** An object was not written, so none after it is. The door that was called returns the result. */
public final class NotWrittenException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public final transient Ensured result;

  public NotWrittenException(Ensured result) {
    this.result = result;
  }

  /** Sends a write. Throws {@link PortFailure} if the answer says nothing about the object. */
  public static <T> T write(HasMetadata object, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        throw new NotWrittenException(new Ensured.Overtaken());
      }
      if (e.getCode() / 100 != 4 || ApiFailure.isTooBusy(e)) {
        throw new PortFailure("apply " + Owners.describe(object), e);
      }
      String why = Owners.describe(object) + " was refused: " + ApiFailure.inWords(e);
      throw new NotWrittenException(new Ensured.Refusal(Reason.ACT_REFUSED, why));
    }
  }
}
