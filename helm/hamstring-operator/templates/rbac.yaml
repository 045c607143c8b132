{{- if .Values.rbac.create }}
{{- $name := include "hamstring.fullname" . }}
{{- if .Values.watchNamespaces }}
{{- range $namespace := uniq .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "hamstring.labels" $ | nindent 4 }}
  {{- with $.Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
rules:
  {{- include "hamstring.rules" $ | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "hamstring.labels" $ | nindent 4 }}
  {{- with $.Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" $ | quote }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
{{- else }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "hamstring.clusterName" . | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
rules:
  {{- include "hamstring.rules" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "hamstring.clusterName" . | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "hamstring.clusterName" . | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
{{- end }}
{{- range $namespace, $names := .Values.rbac.secrets }}
{{- if $names }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ printf "%s-secrets" $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "hamstring.labels" $ | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames:
      {{- uniq $names | toYaml | nindent 6 }}
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ printf "%s-secrets" $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "hamstring.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ printf "%s-secrets" $name | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" $ | quote }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
{{- end }}
{{- if .Values.rbac.standby }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ printf "%s-roles" $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
rules:
  # A name cannot be asked for at create.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [hamstring-operator-roles]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ printf "%s-roles" $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ printf "%s-roles" $name | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
{{- end }}
{{- if include "hamstring.isElected" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ printf "%s-lease" $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
rules:
  # A name cannot be asked for at create.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [hamstring-operator]
    verbs: [get, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ printf "%s-lease" $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ printf "%s-lease" $name | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
{{- end }}
