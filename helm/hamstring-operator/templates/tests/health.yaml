{{- define "hamstring.testPod" -}}
restartPolicy: Never
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  {{- include "hamstring.podSecurityContext" . | nindent 2 }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
volumes:
  - name: tmp
    emptyDir: {sizeLimit: 64Mi}
{{- end }}
{{- define "hamstring.testContainer" -}}
image: {{ include "hamstring.image" (list . .Values.image) }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources:
  {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  {{- toYaml .Values.securityContext | nindent 2 }}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
{{- end }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "hamstring.fullname" . }}-test-health
  namespace: {{ .Release.Namespace }}
  labels:
    {{- omit (include "hamstring.labels" . | fromYaml) "app.kubernetes.io/name" | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  automountServiceAccountToken: false
  {{- include "hamstring.testPod" . | nindent 2 }}
  containers:
    - name: check
      args: [check, "http://{{ include "hamstring.fullname" . }}.{{ .Release.Namespace }}.svc:{{ int .Values.httpPort }}/readyz"]
      {{- include "hamstring.testContainer" . | nindent 6 }}
