package dev.requorum.ports.task;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Orders a snapshot that is compared with all voters.
 *
 * @param voters the names of all voters
 * @param sources the client URLs of the voters that run, by their names, the preferred one first
 */
public record SaveOrder(ClusterRef cluster, List<String> voters, Map<String, URI> sources) {}
