{{- /* Whoever may view or edit a namespace may also view or edit its pipelines. */ -}}
{{- if and .Values.rbac.create .Values.rbac.aggregateClusterRoles (not .Values.watchNamespaces) }}
{{- $name := include "hamstring.clusterName" . }}
{{- $labels := include "hamstring.labels" . | fromYaml }}
{{- $toEdit := dict "rbac.authorization.k8s.io/aggregate-to-edit" "true" "rbac.authorization.k8s.io/aggregate-to-admin" "true" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-view" $name | quote }}
  labels:
    {{- merge (dict "rbac.authorization.k8s.io/aggregate-to-view" "true") $labels $toEdit | toYaml | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
rules:
  - apiGroups: [hamstring.io]
    resources: [hamstringpipelines]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-edit" $name | quote }}
  labels:
    {{- merge (dict) $labels $toEdit | toYaml | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
rules:
  - apiGroups: [hamstring.io]
    resources: [hamstringpipelines]
    verbs: [create, delete, deletecollection, patch, update]
{{- end }}
