package dev.requorum.e2e.stage;

import dev.requorum.e2e.fixture.Site;
import java.util.Set;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;
import org.junit.jupiter.api.parallel.Resources;

/**
 * On a cluster one operator serves all scenarios: those that end it are played alone, after all
 * others. In the local world each scenario has its own.
 */
public final class SharedOperator implements ResourceLocksProvider {

  private static final Set<Lock> ALONE =
      Set.of(new Lock(Resources.GLOBAL, ResourceAccessMode.READ_WRITE));

  @Override
  public Set<Lock> provideForClass(Class<?> scenarios) {
    return Site.isCluster() ? ALONE : Set.of();
  }
}
