package dev.requorum.operator.api;

import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.DATE;
import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.INTEGER;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** Asks for one backup of a cluster, beside those that are made on schedule. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Taken", jsonPath = ".status.stored.takenAt")
@AdditionalPrinterColumn(name = "Revision", jsonPath = ".status.stored.revision", type = INTEGER)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@AdditionalPrinterColumn(name = "Etcd", jsonPath = ".status.stored.etcdVersion", priority = 1)
@AdditionalPrinterColumn(
    name = "Bytes",
    jsonPath = ".status.stored.bytes",
    type = INTEGER,
    priority = 1)
@AdditionalPrinterColumn(name = "File", jsonPath = ".status.stored.file", priority = 1)
@ValidationRule(value = "has(self.spec)", message = "spec is required, such as {clusterRef: demo}")
public class EtcdBackup extends CustomResource<EtcdBackupSpec, EtcdBackupStatus>
    implements Namespaced, SparseJson {

  private static final long serialVersionUID = 1L;
}
