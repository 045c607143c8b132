{{- define "hamstring.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 48 | trimSuffix "-" }}
{{- end }}

{{/* "prefix-name", or just the name if it starts with the prefix: (list "hamstring" "hamstring-operator"). */}}
{{- define "hamstring.prefixed" -}}
{{- $prefix := printf "%s-" (index . 0) -}}
{{- $name := index . 1 -}}
{{- if hasPrefix $prefix $name }}{{ $name }}{{ else }}{{ $prefix }}{{ $name }}{{ end }}
{{- end }}

{{/*
The name of the release's objects. The release "hamstring" gets "hamstring-operator", "dns" gets "dns-hamstring-operator".
At most 43 characters, because some objects add a suffix and names may have 63.
A subchart alias can contain capitals and underscores, which are valid in the immutable selector but not in object names.
*/}}
{{- define "hamstring.fullname" -}}
{{- $name := include "hamstring.name" . -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 43 | trimSuffix "-" }}
{{- else if contains $name .Release.Name }}
{{- .Release.Name | trunc 43 | trimSuffix "-" }}
{{- else }}
{{- include "hamstring.prefixed" (list .Release.Name $name) | lower | replace "_" "-" | trunc 43 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{/* The name of objects without a namespace. It tells releases of different namespaces apart. */}}
{{- define "hamstring.clusterName" -}}
{{- include "hamstring.prefixed" (list .Release.Namespace (include "hamstring.fullname" .)) }}
{{- end }}

{{/* Constant for the life of a release: selectors cannot change. */}}
{{- define "hamstring.selector" -}}
app.kubernetes.io/name: {{ include "hamstring.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* commonLabels replace the labels of the chart, except those of the selector. */}}
{{- define "hamstring.labels" -}}
{{- $chart := printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 }}
{{- $own := dict "app.kubernetes.io/managed-by" .Release.Service "app.kubernetes.io/version" .Chart.AppVersion "helm.sh/chart" $chart }}
{{- merge (include "hamstring.selector" . | fromYaml) (default dict .Values.commonLabels) $own | toYaml }}
{{- end }}

{{- define "hamstring.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "hamstring.labels" . | nindent 2 }}
{{- with .Values.commonAnnotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "hamstring.serviceAccount" -}}
{{- if .Values.serviceAccount.create -}}
{{ default (include "hamstring.fullname" .) .Values.serviceAccount.name }}
{{- else -}}
{{ default "default" .Values.serviceAccount.name }}
{{- end }}
{{- end }}

{{/* The reference of an image: (list root image). */}}
{{- define "hamstring.image" -}}
{{- $root := index . 0 -}}
{{- $image := index . 1 -}}
{{- with $root.Values.image.registry }}{{ . }}/{{ end -}}
{{- if $image.digest -}}
{{ $image.repository }}@{{ $image.digest }}
{{- else -}}
{{ $image.repository }}:{{ default $root.Chart.AppVersion $image.tag }}
{{- end }}
{{- end }}

{{- define "hamstring.podSecurityContext" -}}
{{- if .Values.openShift }}
{{- omit .Values.podSecurityContext "runAsUser" "runAsGroup" "fsGroup" | toYaml }}
{{- else }}
{{- toYaml .Values.podSecurityContext }}
{{- end }}
{{- end }}

{{- define "hamstring.isElected" -}}
{{- if or (eq .Values.leaderElection "on") (and (eq .Values.leaderElection "auto") (gt (int .Values.replicaCount) 1)) }}true{{ end }}
{{- end }}

{{/* What the operator does with the objects of a pipeline; no more. */}}
{{- define "hamstring.rules" -}}
- apiGroups: [hamstring.io]
  resources: [hamstringpipelines]
  verbs: [get, list, watch]
- apiGroups: [hamstring.io]
  resources: [hamstringpipelines/status]
  verbs: [get, patch]
# Some clusters ask for it of whoever names an owner that blocks deletion.
- apiGroups: [hamstring.io]
  resources: [hamstringpipelines/finalizers]
  verbs: [update]
- apiGroups: [""]
  resources: [configmaps, serviceaccounts]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch{{ if .Values.rbac.standby }}, patch{{ end }}]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# The configuration of a worker stays while a ReplicaSet names it.
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
{{- if .Values.rbac.standby }}
# Tokens of roles: made, never read or changed.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
{{- end }}
{{- if .Values.rbac.allSecrets }}
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch]
{{- end }}
{{- end }}

{{- /* JVM options that let the operator's Kafka clients get access tokens; Kafka 4 refuses all other URLs and files. */ -}}
{{- define "hamstring.tokenOptions" -}}
{{- $options := list }}
{{- with concat (default list .Values.kafka.allowedTokenUrls) (include "hamstring.boundTokenUrls" . | fromJsonArray) | uniq }}
{{- $options = append $options (print "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" (join "," .)) }}
{{- $files := list }}
{{- range . }}
{{- if hasPrefix "file://" . }}{{ $files = append $files (trimPrefix "file://" .) }}{{ end }}
{{- end }}
{{- with $files }}
{{- $options = append $options (print "-Dorg.apache.kafka.sasl.oauthbearer.allowed.files=" (join "," .)) }}
{{- end }}
{{- end }}
{{- toJson $options }}
{{- end }}

{{- define "hamstring.boundTokenUrls" -}}
{{- $urls := list }}
{{- range .Values.kafka.tokenFiles }}{{ $urls = append $urls (print "file://" .path) }}{{ end }}
{{- toJson $urls }}
{{- end }}

{{/* Replicas prefer different nodes, unless the values place them relative to other pods. */}}
{{- define "hamstring.affinity" -}}
{{- $affinity := deepCopy (.Values.affinity | default dict) }}
{{- if not (or $affinity.podAntiAffinity $affinity.podAffinity .Values.topologySpreadConstraints) }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "hamstring.selector" . | fromYaml)) }}
{{- $_ := set $affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $term))) }}
{{- end }}
{{- toJson $affinity }}
{{- end }}

{{/* Kubernetes replaces a pod on a lost node after 300 seconds. Sooner is safe only with the lease. */}}
{{- define "hamstring.tolerations" -}}
{{- $tolerations := .Values.tolerations | default list }}
{{- $keys := list }}
{{- range $tolerations }}{{ $keys = append $keys (.key | default "") }}{{ end }}
{{- if and (include "hamstring.isElected" .) (not (has "" $keys)) }}
{{- range list "node.kubernetes.io/unreachable" "node.kubernetes.io/not-ready" }}
{{- if not (has . $keys) }}
{{- $tolerations = append $tolerations (dict "key" . "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 15) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $tolerations }}
{{- end }}
