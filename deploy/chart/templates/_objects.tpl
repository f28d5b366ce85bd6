{{/* Prints an object as a document of its own. */}}
{{- define "requorum.print" }}
---
{{ toYaml . }}
{{- end }}

{{/* Prints an amount of CPU, such as 250m or 0.25, in millicores. */}}
{{- define "requorum.millicores" }}
  {{- $text := toString . }}
  {{- mulf (trimSuffix "m" $text) (ternary 1 1000 (hasSuffix "m" $text)) }}
{{- end }}

{{/* Helm merges the .default CPU request into the user's .resources, and Kubernetes refuses a request above the limit. */}}
{{- define "requorum.lowerDefaultRequest" }}
  {{- $requests := .resources.requests | default dict }}
  {{- $limit := get (.resources.limits | default dict) "cpu" }}
  {{- if and $limit (eq (toString $requests.cpu) .default) }}
    {{- if lt (include "requorum.millicores" $limit | float64) (include "requorum.millicores" .default | float64) }}
      {{- $_ := set $requests "cpu" $limit }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Changes .object, the Deployment, as the values of .chart say. */}}
{{- define "requorum.configure" }}
  {{- $values := .chart.Values }}
  {{- $pod := .object.spec.template.spec }}
  {{- $container := first $pod.containers }}
  {{- $_ := set .object.spec "replicas" $values.replicas }}
  {{- $_ = set $container "image" (printf "%s:%s" $values.image.repository ($values.image.tag | default .chart.Chart.AppVersion)) }}
  {{- $_ = set $container "imagePullPolicy" $values.image.pullPolicy }}
  {{- $resources := deepCopy ($values.resources | default dict) }}
  {{- include "requorum.lowerDefaultRequest" (dict "resources" $resources "default" $container.resources.requests.cpu) }}
  {{- $_ = set $container "resources" $resources }}
  {{- range list "startupProbe" "livenessProbe" "readinessProbe" }}
    {{- /* After helm upgrade --reuse-values from a release without these values, they are missing. */}}
    {{- $_ = mergeOverwrite (get $container .) (get $values . | default dict) }}
  {{- end }}
  {{- with $values.imagePullSecrets }}
    {{- $_ = set $pod "imagePullSecrets" . }}
  {{- end }}
  {{- with $values.watchNamespaces }}
    {{- $_ = set $container "env" (prepend $container.env (dict "name" "WATCH_NAMESPACES" "value" (join "," .))) }}
  {{- end }}
  {{- range $name, $value := $values.settings }}
    {{- $_ = set $container "env" (append $container.env (dict "name" $name "value" (toString $value))) }}
  {{- end }}
{{- end }}
