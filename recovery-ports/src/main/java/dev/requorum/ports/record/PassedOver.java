package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;

/**
 * A member that was seen at a later revision than the survivor has, and did not come back in time.
 * Its volume is not touched before a human acknowledges the loss.
 *
 * @param volumeUid the claim that held its data when the choice was made
 * @param revision the newest revision it was seen at
 */
public record PassedOver(MemberId id, String name, String volumeUid, long revision) {}
