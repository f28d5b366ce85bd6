package dev.requorum.resources.validation;

import java.util.List;
import java.util.Optional;

/**
 * Names what members read from their Secrets only when they start.
 *
 * @param trust identifies the CAs that they trust; empty if that is not ours to change
 * @param tokenKeys identify the key of tokens, and then the former ones that members may still have
 * @param peerName the only common name that they admit at the peer port; empty for any
 */
public record MemberSecrets(
    Optional<String> trust, List<String> tokenKeys, Optional<String> peerName) {
  public static MemberSecrets none() {
    return new MemberSecrets(Optional.empty(), List.of(), Optional.empty());
  }
}
