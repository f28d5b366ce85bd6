package dev.requorum.core.access;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.access.SecretRotation.Step;
import dev.requorum.core.access.UserLogin.Found;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A04")
@DisplayName("The login of a user")
class UserLoginTest {
  private static final SecretRotation BEGUN =
      new SecretRotation(Look.AT, Step.HANDING_OUT, Look.AT, Set.of(), Optional.empty());
  private static final UserLogin IN_USE = new UserLogin(4, true, Optional.empty(), false);
  private static final UserLogin ROTATED = IN_USE.next(Found.LOGIN, Optional.of(BEGUN), true);

  /** The columns: whether it is recorded as issued, what its Secret has, and the next number. */
  @Table(
      """
      true  | LOGIN    | 5
      true  | UNKNOWN  | 5
      # the operator may have died after it wrote the Secret
      false | LOGIN    | 5
      false | UNKNOWN  | 5
      false | NO_LOGIN | 4
      """)
  @DisplayName("is replaced in a rotation unless no Secret has ever had it:")
  void exposed(boolean issued, Found found, int number) {
    UserLogin next = with(IN_USE, "issued", issued).next(found, Optional.of(BEGUN), true);

    assertThat(next.number()).isEqualTo(number);
    assertThat(next.hasFollowed(BEGUN)).isTrue();
  }

  @Table(
      """
      HANDING_OUT | 4
      OVERLAPPING | 4
      REVOKING
      RESTARTING
      DONE
      """)
  @DisplayName("works beside the new one until the rotation revokes it:")
  void overlap(Step step, Integer former) {
    assertThat(ROTATED.former(Optional.of(with(BEGUN, "step", step))))
        .isEqualTo(Optional.ofNullable(former));
  }

  @Test
  @DisplayName("that one rotation has replaced gets no overlap from the next one")
  void secondRotation() {
    SecretRotation second = with(BEGUN, "askedAt", Look.AT.plusSeconds(1));

    assertThat(ROTATED.hasFollowed(second)).isFalse();
    assertThat(ROTATED.former(Optional.of(second))).isEmpty();
  }

  @Test
  @DisplayName("does not follow a rotation twice if the record of that was missing meanwhile")
  void missingRecord() {
    UserLogin meanwhile = ROTATED.asIssued().next(Found.LOGIN, Optional.empty(), true);

    assertThat(meanwhile.next(Found.LOGIN, Optional.of(BEGUN), true)).isEqualTo(ROTATED.asIssued());
  }

  @Test
  @DisplayName("that replaces another one takes nothing from the Secret until it is issued")
  void replacesAnother() {
    assertThat(ROTATED.replacesAnother()).isTrue();
    assertThat(ROTATED.asIssued().replacesAnother()).isFalse();
    assertThat(UserLogin.first().replacesAnother()).isFalse();
  }

  /** The columns: the seconds from the revocation to the backup, and whether it may be in that. */
  @Table(
      """
      -1 | true
      0  | true
      1  | false
      """)
  @DisplayName("that was revoked may be in each backup that was taken until then:")
  void inBackups(long seconds, boolean mayBe) {
    assertThat(SecretRotation.hasFormerLogins(Look.AT.plusSeconds(seconds), Look.AT))
        .isEqualTo(mayBe);
  }
}
