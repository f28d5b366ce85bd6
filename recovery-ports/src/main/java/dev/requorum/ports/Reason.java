package dev.requorum.ports;

/**
 * Why something was done, is waited for, or is refused. The same word is the reason in {@code
 * status.recovery}, in conditions, in Events and in logs; {@code docs/reasons.md} has a line for
 * each.
 */
public enum Reason implements Worded {
  /** A majority of the voters answers and agrees on a leader. */
  QUORATE,
  /** A majority of the voters is gone or down and no leader can be elected. */
  QUORUM_LOST,
  /** There is a quorum, but etcd refuses writes while a member has an alarm. */
  ALARM_RAISED,
  /** All voters were compared, and a majority agrees against the data of the others. */
  MEMBER_CORRUPT,
  /** Voters have different data, and none is known to have that of a majority. */
  NO_MAJORITY,
  /** A member may be corrupt, and not all voters could be compared yet. */
  COMPARING_MEMBERS,
  /** The volume of a member is damaged or empty, and the member is not replaced yet. */
  MEMBER_DAMAGED,
  /** The disks of the voters are being read. */
  READING_DISKS,
  /** It is unknown whether there is a quorum. */
  QUORUM_UNDETERMINED,
  /** The only member does not run, or lost its data, and no other member has a copy. */
  SINGLE_MEMBER,
  /** The cluster never had all its members healthy, so there is nothing to recover yet. */
  NEVER_BOOTSTRAPPED,
  /** The volumes are copies of another cluster's, whose members must not run twice. */
  COPIED_VOLUMES,

  /** The volumes were there before the cluster, and its members cannot start on their data. */
  FORMER_DATA_UNUSABLE,
  /** Members are alive, but their etcd refuses the operator. */
  LOCKED_OUT,
  /** The loss is certain; the grace window is not over. */
  WAITING_GRACE_PERIOD,
  /** The grace period stands still, because Kubernetes gives voters with volumes no pods. */
  PODS_MISSING,
  /**
   * The members are stopped for a rebuild, and clusters that lost their quorum earlier go first.
   */
  WAITING_FOR_OTHER_REBUILDS,
  /** The loss was over before the window was. */
  HEALED,
  /** A missing voter may be alive where neither etcd nor Kubernetes can see it. */
  MEMBER_UNREACHABLE,
  /** Something that must be known before acting is not known. */
  EVIDENCE_INCOMPLETE,
  /** No reachable voter qualifies as the survivor. */
  NO_SURVIVOR,
  /** A member that is down was seen at a later revision than any that answers. */
  FRESHER_VOLUME,
  /** The survivor's claim is marked for deletion: a restart of its pod would destroy its data. */
  SURVIVOR_VOLUME_DOOMED,
  /** The survivor's node is cordoned, and no other node can mount its volume. */
  SURVIVOR_CORDONED,
  /** The survivor's pod is of another template than its restart would pick up. */
  TEMPLATE_CHANGED,
  /** The survivor's pod does not exist. */
  SURVIVOR_POD_MISSING,
  /** The survivor is out of sight, or another member answers in its place. */
  SURVIVOR_NOT_HEALTHY,
  /** The survivor lost its data before the point of no return; another one is chosen. */
  SURVIVOR_LOST,
  /** The members' data is not on a claim of their own, so that no rebuild would be safe. */
  STORAGE_NOT_RECOVERABLE,
  /** The etcd version has a known defect on every way to rebuild. */
  VERSION_UNSAFE,
  /** A plan is ready and waits for a human's approval. */
  AWAITING_APPROVAL,
  /** Recovery is switched off ({@code mode: Never}); the loss is only reported. */
  RECOVERY_OFF,
  /** The attempt before is not long enough ago. */
  COOLING_DOWN,
  /** As many rebuilds as allowed were begun within the attempt window. */
  ATTEMPTS_EXHAUSTED,
  /** The StatefulSet is not there. */
  WORKLOAD_MISSING,
  /** The stored record cannot be read. */
  RECORD_UNREADABLE,
  /** The store drops a part of the record, because its schema is that of an earlier release. */
  DEFINITION_OUTDATED,

  /** The rebuild is committed to; the attempt is counted. */
  RECOVERY_STARTED,
  /** A running cluster is being taken back to an earlier moment, as a human has approved. */
  RESTORE_STARTED,
  /** Such a restore was called off, and the members run with their former data. */
  RESTORE_CALLED_OFF,
  /** Waiting until only the survivor's pod can run. */
  FENCING,
  /** The survivor is being stopped, so that its database is whole. */
  STOPPING,
  /** The survivor's data is being restored or copied into a new directory. */
  RESTORING,
  /** All tries to make the new directory failed. */
  RESTORE_FAILED,
  /** No node can run the pod that makes the new directory. */
  RESTORE_UNSCHEDULABLE,
  /** The backup that was to be restored is damaged or missing. */
  BACKUP_UNUSABLE,
  /** The survivor is being started in its new directory. */
  ADOPTING,
  /** Waiting until the survivor is healthy and leads itself. */
  VERIFYING,
  /** {@code --force-new-cluster} is being removed. */
  DISARMING,
  /** Waiting until the survivor is healthy without the flag. */
  VERIFYING_AGAIN,
  /** The survivor serves; members are added back. */
  RECOVERY_SCALING_OUT,
  /** The cluster has all its members again. */
  RECOVERY_COMPLETED,
  /** Writes that the survivor had not seen may be lost. */
  POSSIBLE_DATA_LOSS,
  /** A human acknowledged the data loss. */
  DATA_LOSS_ACKNOWLEDGED,
  /** No data was ever put at risk by a recovery. */
  NO_DATA_LOSS,
  /** No recovery is under way. */
  NO_RECOVERY,
  /** The recovery is held; the message says by what. */
  RECOVERY_BLOCKED,

  /** A new cluster began with the data that {@code spec.bootstrap} names. */
  DATA_RESTORED,
  /** A new cluster began without data, because it was never backed up. */
  STARTED_EMPTY,
  /** {@code spec.bootstrap} has no effect, because the claims have data. */
  BOOTSTRAP_IGNORED,
  /** Something in the source or in the manifest is in the way of a move. */
  MOVE_REFUSED,
  /** The plan of a move waits for its approval. */
  MOVE_PLANNED,
  /** A running etcd is moving in. */
  MOVING,
  /** The next step of a move is for a human. */
  MOVE_AWAITS_OWNER,
  /** New members were removed from the source, and not by the operator. */
  MEMBERS_REMOVED,
  /** An etcd with other data answers in the place of an old member. */
  SOURCE_DIVERGED,
  /** No quorum answers in a move. */
  MOVE_WITHOUT_QUORUM,
  /** The last old member has left. */
  MOVED_IN,
  /** The new members have left the source again. */
  MOVED_BACK,
  /** The destination does not have the file or the backup that {@code spec.bootstrap} names. */
  SNAPSHOT_MISSING,
  /** The file that {@code spec.bootstrap} names is empty, cut off, damaged, or no snapshot. */
  SNAPSHOT_UNUSABLE,
  /** The data does not fit on the claim that it is restored on. */
  CLAIM_TOO_SMALL,
  /** The data that {@code spec.bootstrap} names could not be restored, for another cause. */
  BOOTSTRAP_FAILED,

  /** The member list could not be read by a quorum, or is empty. */
  MEMBER_LIST_UNUSABLE,
  /** The first members are being started. */
  BOOTSTRAPPING,
  /** A learner is being added. */
  ADDING_LEARNER,
  /** A learner's pod is being made to start. */
  STARTING_LEARNER,
  /** A learner has not caught up with the leader yet. */
  LEARNER_CATCHING_UP,
  /** A learner is being promoted. */
  PROMOTING,
  /** A member has to be healthy before the membership can change. */
  MEMBER_UNHEALTHY,
  /** A member is being removed. */
  REMOVING_MEMBER,
  /** A member that lost its disk, or has bad data, is removed and added anew. */
  MEMBER_REPLACED,
  /** A claim of a former member is in the way of a new one and is being deleted. */
  DISCARDING_VOLUME,
  /** An alarm of a former member, for which etcd refuses all writes, is being taken back. */
  CLEARING_ALARM,
  /** A claim whose volume no node can mount is being replaced; the volume itself is kept. */
  REPLACING_VOLUME,
  /** The data of a member that was passed over keeps its place until the loss is acknowledged. */
  VOLUME_KEPT,
  /** The claim of a member that runs is deleted, and goes when its pod ends. */
  CLAIM_DELETED,
  /** A directory that was kept until its incident was acknowledged is being removed. */
  REMOVING_DIRECTORY,
  /** A directory that was kept until its incident was acknowledged could not be removed. */
  DIRECTORY_NOT_REMOVED,
  /** Kubernetes does not expand the volumes to the size in the manifest. */
  VOLUMES_NOT_EXPANDED,
  /** The StatefulSet is being resized. */
  RESIZING,
  /** The membership is being sealed against members that lost their disk. */
  SEALING,
  /** Pods are being replaced: by ones of the wanted template, or as somebody deleted them. */
  ROLLING_OUT,
  /** The members go back by one minor version of etcd. */
  DOWNGRADING,
  /** Everything is as it was asked for. */
  AS_DESIRED,

  /** No certificate of the cluster ends soon. */
  CERTIFICATES_VALID,
  /** A certificate ends soon and was not renewed. */
  CERTIFICATE_ENDING,
  /** A certificate has expired. */
  CERTIFICATE_EXPIRED,
  /** A member runs with certificates of another CA than those in the Secrets. */
  CERTIFICATE_UNTRUSTED,

  /** The newest backup is recent. */
  BACKED_UP,
  /** The newest backup is recent and can be restored, but no majority has confirmed its data. */
  BACKUP_NOT_COMPARED,
  /** The newest backup is recent, but could not prove the continuous log before it. */
  LOG_NOT_PROVEN,
  /** The newest backup is recent, and found the continuous log before it incomplete or wrong. */
  LOG_BROKEN,
  /** The continuous log began again with a backup, and may lack the moments before that. */
  LOG_INTERRUPTED,
  /** The first backup is not made yet. */
  BACKUP_AWAITED,
  /** The newest backup is older than twice the interval. */
  BACKUP_OVERDUE,
  /** There is no recent backup, because making one failed. */
  BACKUP_FAILED,
  /** etcd or Kubernetes refused the act; it is decided anew at the next turn. */
  ACT_REFUSED,
  /** A call failed; it is decided anew at the next turn. */
  PORT_FAILED,
  /** The manifest is invalid. */
  INVALID_SPEC,
  /** An object of that name has another owner. */
  NAME_TAKEN,
  /** The pods or claims of the cluster belong to EtcdMember objects of etcd-operator. */
  FOREIGN_MEMBERS,
  /** cert-manager has not issued a certificate that the members need to start. */
  CERTIFICATE_NOT_ISSUED,
  /** The objects of the cluster are set up in a way that could block a recovery. */
  RECOVERY_AT_RISK,
  /** The owner asked that the cluster is left alone. */
  PAUSED,
  /** The database is far from its quota. */
  DATABASE_HAS_ROOM,
  /** The database is near its quota, or grows so fast that it soon will be. */
  DATABASE_FILLING,
  /** A member does not run, and its volume is full. */
  VOLUME_FULL,
  /** No member reports that its disk is slow. */
  DISKS_FAST,
  /** A member waits long for its disk. */
  DISK_SLOW,
  /** The free space in the database of a member is being given back. */
  DEFRAGMENTING,
  /** etcd demands that clients log in. */
  AUTHENTICATION_ON,
  /** The manifest turns etcd's authentication off. */
  AUTHENTICATION_OFF,
  /** Authentication is turned on when all members would know the operator. */
  AUTHENTICATION_AWAITED,
  /** The user exists in etcd, and its Secret is written. */
  USER_READY,
  /** The cluster does not allow the namespace or a prefix of the user. */
  USER_NOT_ALLOWED,
  /** The cluster that a user names does not exist, or has no authentication. */
  NO_CLUSTER_FOR_USER,
  /** No way around etcd's users and roles is known. */
  ACCESS_ENFORCED,
  /** A member runs a version of etcd in which users can get around their roles. */
  VERSION_VULNERABLE,
  /** A member has yet to restart with the options that keep foreign certificates out. */
  RESTART_AWAITED,
  /** The secrets of the cluster are being replaced. */
  ROTATING_SECRETS,
  /**
   * The secrets cannot be replaced, because members accept a former CA that is not the operator's.
   */
  NEW_CA_NEEDED,
  /** The former secrets of the cluster have stopped working. */
  SECRETS_ROTATED,
  /** The continuous log stores writes in time. */
  LOG_CURRENT,
  /** It is not known yet whether the continuous log keeps up. */
  LOG_UNCONFIRMED,
  /** The continuous log has not kept up for more than a minute. */
  LOG_BEHIND
}
