package dev.requorum.core.access;

/**
 * Decides when members restart to end tokens that can be guessed. After a login with a password at
 * a member that signs tokens, each member with etcd's simple tokens takes the raft index of that
 * login as the user's token. It keeps that token in memory. The two kinds meet while members
 * restart from one to the other, and in a move from an etcd that signs tokens.
 *
 * @param noted whether {@link #mayExist} was true at the last look
 * @param signedBefore whether the stored pod template signs tokens
 * @param signs whether the template that is written now does
 * @param besideOldMembers whether an etcd with authentication is moving in
 * @param rolledOut whether all pods are ready and have the stored template, and that stays
 */
public record GuessableTokens(
    boolean noted,
    boolean signedBefore,
    boolean signs,
    boolean besideOldMembers,
    boolean rolledOut) {

  /** The caller stores this with the template. */
  public boolean mayExist() {
    return !signs && (meetSigners() || (noted && !rolledOut));
  }

  /** Whether all pods are to restart now. The caller stores that in the same write. */
  public boolean needRestart() {
    return noted && !signs && !meetSigners() && rolledOut;
  }

  private boolean meetSigners() {
    return signedBefore || besideOldMembers;
  }
}
