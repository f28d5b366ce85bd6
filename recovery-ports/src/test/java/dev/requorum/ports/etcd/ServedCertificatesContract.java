package dev.requorum.ports.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link ServedCertificates} guarantees. */
public abstract class ServedCertificatesContract {

  protected abstract ServedCertificates served();

  /** A member that runs and serves over TLS. */
  protected abstract MemberEndpoint member();

  /** An endpoint at which nothing runs. */
  protected abstract MemberEndpoint absentMember();

  /**
   * Replaces the member's file with the certificate for clients, without a restart. Returns that
   * certificate.
   */
  protected abstract String renew();

  @Test
  @DisplayName("shows the certificate that the member has now")
  void followsARenewal() {
    Optional<String> before = served().certificate(member(), member().clientUrl());

    String renewed = renew();

    assertThat(before).isPresent().isNotEqualTo(Optional.of(renewed));
    assertThat(served().certificate(member(), member().clientUrl())).contains(renewed);
  }

  @Test
  @DisplayName("shows no certificate of a member that does not run")
  void absent() {
    assertThat(served().certificate(absentMember(), absentMember().clientUrl())).isEmpty();
  }
}
