{{- if .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "hamstring.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (include "hamstring.labels" . | fromYaml) .Values.metrics.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "hamstring.selector" . | nindent 6 }}
  endpoints:
    # The namespace in a series is the pipeline's, not the operator's.
    - port: http
      path: /metrics
      interval: {{ .Values.metrics.serviceMonitor.interval | quote }}
      honorLabels: true
      {{- with .Values.metrics.serviceMonitor.metricRelabelings }}
      metricRelabelings:
        {{- toYaml . | nindent 8 }}
      {{- end }}
---
{{- end }}
{{- if .Values.metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ printf "%s-workers" (include "hamstring.fullname" .) | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (include "hamstring.labels" . | fromYaml) .Values.metrics.podMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: hamstring-worker
  namespaceSelector:
    {{- if .Values.watchNamespaces }}
    matchNames:
      {{- uniq .Values.watchNamespaces | toYaml | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.metrics.podMonitor.interval | quote }}
      honorLabels: true
      # With honorLabels, the rules below see the target's namespace only under another name.
      relabelings:
        - {action: replace, sourceLabels: [namespace], targetLabel: hamstring_target_namespace}
      metricRelabelings:
        - {action: replace, sourceLabels: [hamstring_target_namespace], targetLabel: namespace}
        - {action: labeldrop, regex: hamstring_target_namespace}
        # Any team can give a pod the workers' label, so it must not export what the alerts read.
        - action: drop
          sourceLabels: [__name__]
          regex: "hamstring_(pipeline|stage|fencing|cluster|operator)_.*|operator_sdk_.*|hamstring:.*|ALERTS.*"
        - {action: drop, sourceLabels: [job], regex: {{ include "hamstring.fullname" . | quote }}}
        {{- with .Values.metrics.podMonitor.metricRelabelings }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
