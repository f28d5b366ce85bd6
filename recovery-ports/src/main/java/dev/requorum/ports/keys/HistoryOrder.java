package dev.requorum.ports.keys;

import dev.requorum.ports.task.Destination;
import java.util.List;

/**
 * Says where the log of a cluster is.
 *
 * @param timelines the directory with all of them
 * @param keys the Secrets that may have the key of an encrypted file
 */
public record HistoryOrder(
    Destination destination, String timelines, List<Destination.MountedSecret> keys) {}
