{{- if .Values.webhook.enabled }}
{{- $name := printf "%s-webhook" (include "hamstring.fullname" .) }}
{{- $clusterName := printf "%s-webhook" (include "hamstring.clusterName" .) }}
# Its caBundle is written by the operator, which also makes and renews the certificate.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $clusterName | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
webhooks:
  - name: pipelines.hamstring.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: {{ .Values.webhook.failurePolicy | quote }}
    timeoutSeconds: {{ int .Values.webhook.timeoutSeconds }}
    rules:
      - apiGroups: [hamstring.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [hamstringpipelines]
        scope: Namespaced
    {{- with .Values.watchNamespaces }}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: In, values: {{ uniq . | toJson }}}
    {{- end }}
    clientConfig:
      service: {name: {{ $name | quote }}, namespace: {{ .Release.Namespace | quote }}, path: /validate, port: 443}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
spec:
  selector:
    {{- include "hamstring.selector" . | nindent 4 }}
  ports:
    - {name: webhook, port: 443, targetPort: webhook, protocol: TCP}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
rules:
  # A name cannot be asked for at create.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name | quote }}]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterName | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ $clusterName | quote }}]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterName | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterName | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "hamstring.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
{{- end }}
