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
image: {{ include "hamstring.image" (list . .Values.image) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy | quote }}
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
  name: {{ printf "%s-test-health" (include "hamstring.fullname" .) | quote }}
  namespace: {{ .Release.Namespace | quote }}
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
      args: [check, {{ printf "http://%s.%s.svc:%d/readyz" (include "hamstring.fullname" .) .Release.Namespace (int .Values.httpPort) | quote }}]
      {{- include "hamstring.testContainer" . | nindent 6 }}
