package dev.requorum.core.access;

import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.AccountsContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The simulated users and roles")
class SimulatedAccountsTest extends AccountsContract {

  @Override
  protected Accounts ofNewCluster() {
    return new SimulatedAccounts();
  }
}
