package dev.requorum.ports.backup;

/**
 * The pod of a log has left out revisions, because catching up would harm etcd. It stores the later
 * ones, which can be restored with a new backup.
 *
 * @param last the last revision that it has left out
 * @param since how far it is with the later ones
 */
public record LogGap(long last, String why, LogProgress since) {}
