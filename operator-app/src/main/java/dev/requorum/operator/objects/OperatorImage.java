package dev.requorum.operator.objects;

import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.function.BiFunction;

/**
 * The operator's own image, which prepares the claims of a new cluster.
 *
 * @param fetchingFirstData adds to a restore pod what fetches the data in {@code spec.bootstrap}
 */
public record OperatorImage(
    String name, BiFunction<EtcdCluster, PodSpec, PodSpec> fetchingFirstData) {}
