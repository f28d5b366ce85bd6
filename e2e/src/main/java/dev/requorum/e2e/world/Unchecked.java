package dev.requorum.e2e.world;

import com.google.common.base.Throwables;
import java.util.concurrent.Callable;

/** Makes calls whose checked exceptions can only end the run. */
public final class Unchecked {
  private Unchecked() {}

  public static <T> T call(Callable<T> call) {
    try {
      return call.call();
    } catch (Exception e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(e);
    }
  }
}
