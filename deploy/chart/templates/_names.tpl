{{/*
The fields of an EtcdCluster's spec that name something, by the list in admissionPolicy that limits them. [] marks a list.
AdmissionPolicyTest fails if a definition gets a field that may belong here.
*/}}
{{- define "requorum.namingFields" }}
images:
  - podTemplate.spec.sidecars[].image
  - podTemplate.spec.volumes[].image.reference
serviceAccounts:
  - podTemplate.spec.serviceAccountName
  - backup.destination.serviceAccountName
  - bootstrap.backup.destination.serviceAccountName
  - bootstrap.snapshot.destination.serviceAccountName
secrets:
  - podTemplate.spec.imagePullSecrets[].name
  - podTemplate.spec.env[].valueFrom.secretKeyRef.name
  - podTemplate.spec.sidecars[].env[].valueFrom.secretKeyRef.name
  - podTemplate.spec.sidecars[].envFrom[].secretRef.name
  - podTemplate.spec.volumes[].secret.secretName
  - podTemplate.spec.volumes[].projected.sources[].secret.name
  - tls.providerCfg.autoCfg.caBundleSecret
  - tls.providerCfg.certManagerCfg.caBundleSecret
  - auth.rootPasswordSecret
  - bootstrap.etcd.secretRef.name
  - bootstrap.join.secretRef.name
  - backup.encryption.secretRef.name
  - bootstrap.backup.encryption.secretRef.name
  - bootstrap.snapshot.encryption.secretRef.name
  - backup.destination.secretRef.name
  - backup.destination.s3.caSecret
  - bootstrap.backup.destination.secretRef.name
  - bootstrap.backup.destination.s3.caSecret
  - bootstrap.snapshot.destination.secretRef.name
  - bootstrap.snapshot.destination.s3.caSecret
claims:
  - storageSpec.pvcName
  - podTemplate.spec.volumes[].persistentVolumeClaim.claimName
  - backup.destination.volume.claimName
  - bootstrap.backup.destination.volume.claimName
  - bootstrap.snapshot.destination.volume.claimName
{{- end }}

{{/* A regular expression, as a string of CEL, for the empty name and for those in a list. A * for a tag matches no path. */}}
{{- define "requorum.allowed" }}
  {{- $names := list "" }}
  {{- range . }}
    {{- $names = append $names (regexQuoteMeta . | replace ":\\*" ":[^/]*" | replace "\\*" ".*") }}
  {{- end }}
  {{- printf "^(%s)$" (join "|" $names) | quote }}
{{- end }}

{{/* An expression of CEL for the names at .path below .root that do not match .allowed, with commas between them. */}}
{{- define "requorum.refusedNames" }}
  {{- $parts := splitList "[]." .path }}
  {{- $field := printf "%s.?%s" .root (first $parts | replace "." ".?") }}
  {{- if rest $parts }}
    {{- $item := printf "item%d" (len $parts) }}
    {{- $inner := include "requorum.refusedNames" (dict "root" $item "path" (rest $parts | join "[].") "allowed" .allowed) }}
    {{- printf "%s.orValue([]).map(%s, %s).filter(names, names != '').join(', ')" $field $item $inner }}
  {{- else }}
    {{- printf "[%s.orValue('')].filter(name, !name.matches(%s)).join(', ')" $field .allowed }}
  {{- end }}
{{- end }}
