{{- $budget := .Values.podDisruptionBudget }}
{{- if or (eq $budget.enabled "on") (and (eq $budget.enabled "auto") (gt (int .Values.replicaCount) 1)) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "hamstring.fullname" . | quote }}
  {{- include "hamstring.metadata" . | nindent 2 }}
spec:
  maxUnavailable: {{ toJson $budget.maxUnavailable }}
  # A sick one never stands in the way of a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "hamstring.selector" . | nindent 6 }}
{{- end }}
