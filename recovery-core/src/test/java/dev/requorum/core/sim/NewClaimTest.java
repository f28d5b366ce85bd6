package dev.requorum.core.sim;

import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.bootstrap.FirstDataContract;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The simulated claim of a new cluster keeps the contract of its port")
class NewClaimTest extends FirstDataContract {

  private final NewClaim claim = new NewClaim(new Report(false));

  @Override
  protected FirstData port() {
    return claim;
  }

  @Override
  protected void endPod(boolean succeeded) {
    claim.bucket = succeeded ? NewClaim.Bucket.HAS_DATA : NewClaim.Bucket.UNREACHABLE;
    claim.pass(Duration.ofSeconds(1));
    claim.pass(Duration.ofSeconds(1));
  }

  @Override
  protected void changeManifest() {
    claim.askFor(claim.source);
  }

  @Override
  protected void leaveData() {
    claim.createByOwner(true);
  }
}
