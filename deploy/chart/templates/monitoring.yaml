{{- /* What monitoring/kustomization.yaml makes. The files have templates of Prometheus and Grafana: do not pass them to tpl. */}}
{{- if .Values.monitoring.enabled }}
  {{- $kustomization := .Files.Get "monitoring/kustomization.yaml" | fromYaml }}
  {{- $dashboard := first $kustomization.configMapGenerator }}
  {{- $objects := list (dict "apiVersion" "v1" "kind" "ConfigMap"
        "metadata" (dict "name" $dashboard.name "labels" $dashboard.options.labels)
        "data" (dict "requorum.json" (.Files.Get "monitoring/dashboard.json"))) }}
  {{- $logBehind := printf "log_overdue_seconds) > %d" (.Values.monitoring.logBehindSeconds | default 300 | int) }}
  {{- range $kustomization.resources }}
    {{- $objects = append $objects (print "monitoring/" . | $.Files.Get | replace "log_overdue_seconds) > 300" $logBehind | fromYaml) }}
  {{- end }}
  {{- range $objects }}
    {{- $_ := set .metadata "namespace" $.Release.Namespace }}
    {{- $_ = mergeOverwrite .metadata.labels (first $kustomization.labels).pairs ($.Values.monitoring.labels | default dict) }}
    {{- include "requorum.print" . }}
  {{- end }}
{{- end }}
{{- if .Values.monitoring.etcd }}
  {{- $members := .Files.Get "monitoring/etcd.yaml" | fromYaml }}
  {{- $_ := set $members.metadata "namespace" .Release.Namespace }}
  {{- $_ = mergeOverwrite $members.metadata.labels (.Values.monitoring.labels | default dict) }}
  {{- include "requorum.print" $members }}
{{- end }}
