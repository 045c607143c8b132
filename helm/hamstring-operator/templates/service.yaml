apiVersion: v1
kind: Service
metadata:
  name: {{ include "hamstring.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "hamstring.labels" . | nindent 4 }}
  {{- with merge (dict) .Values.metrics.service.annotations .Values.commonAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "hamstring.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ int .Values.httpPort }}, targetPort: http, protocol: TCP}
