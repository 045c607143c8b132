{{- if .Values.test.bootstrapServers }}
{{- $name := printf "%s-test-pipeline" (include "hamstring.fullname" .) }}
{{- $namespace := default .Release.Namespace (first .Values.watchNamespaces) }}
{{- $labels := omit (include "hamstring.labels" . | fromYaml) "app.kubernetes.io/name" | toYaml }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-weight: "-2", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-weight: "-2", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
rules:
  - apiGroups: [hamstring.io]
    resources: [hamstringpipelines]
    verbs: [get, list, watch, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name | quote }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-weight: "-1", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name | quote }}
subjects:
  - {kind: ServiceAccount, name: {{ $name | quote }}, namespace: {{ .Release.Namespace | quote }}}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  serviceAccountName: {{ $name | quote }}
  automountServiceAccountToken: true
  {{- include "hamstring.testPod" . | nindent 2 }}
  containers:
    - name: try
      args: [try, {{ $namespace | quote }}, {{ .Values.test.bootstrapServers | quote }}, {{ .Values.test.timeout | quote }}]
      {{- include "hamstring.testContainer" . | nindent 6 }}
{{- end }}
