{{- if .Values.prometheusRule.enabled }}
{{- $values := .Values.prometheusRule }}
{{- $job := printf "job=%q,namespace=%q" (include "hamstring.fullname" .) .Release.Namespace }}
{{- $pipeline := "{{ $labels.namespace }}/{{ $labels.pipeline }}" }}
{{- $file := .Files.Get "files/alerts.yaml" | fromYaml }}
{{- $causes := list }}
{{- range $row := $file.conditions }}
{{- $_ := set $row "name" (printf "Hamstring%s" (default .condition .alert)) }}
{{- $cause := get $file.causes (default .condition .alert) }}
{{- if and $cause (not (has .name $values.disabled)) }}
{{- $causes = append $causes (merge (dict "label" .name "expr" (include "hamstring.alerts.cause" (merge (dict) $cause $row))) $cause $row) }}
{{- end }}
{{- if and (has (default .condition .alert) $file.feeders.otherCauses) (not (has .name $values.disabled)) }}
{{- $causes = append $causes (dict "label" (printf "%sAnyReason" .name) "expr" (include "hamstring.alerts.cause" $row) "severity" .severity "explains" (dig .condition "explainsWithAnyReason" list $file.causes)) }}
{{- end }}
{{- end }}
{{- $ownCauses := $causes }}
{{- range $severity := list "critical" "warning" }}
{{- $labels := list }}
{{- range $ownCauses }}
{{- if eq .severity $severity }}
{{- $labels = append $labels .label }}
{{- end }}
{{- end }}
{{- if $labels }}
{{- $causes = append $causes (dict "label" (printf "Feeder%s" (title $severity)) "expr" (include "hamstring.alerts.feederCause" $labels) "severity" $severity "explains" $file.feeders.explains) }}
{{- end }}
{{- end }}
{{- $alerts := list }}
{{- range $row := $file.conditions }}
{{- $explainedBy := list }}
{{- $standstillBy := list }}
{{- range $causes }}
{{- if and (has (default $row.condition $row.alert) .explains) (has .severity (list "critical" $row.severity)) }}
{{- if and .singlePartitions $row.standstill }}
{{- $standstillBy = append $standstillBy .label }}
{{- else }}
{{- $explainedBy = append $explainedBy .label }}
{{- end }}
{{- end }}
{{- end }}
{{- $alerts = append $alerts (dict
    "name" .name "section" .condition "for" .for "severity" .severity "held" true
    "expr" (include "hamstring.alerts.active" (dict "row" $row "causes" $explainedBy "standstillCauses" $standstillBy))
    "summary" (printf "%s: %s" $pipeline .summary)
    "description" (printf "%skubectl -n {{ $labels.namespace }} get hpl {{ $labels.pipeline }} -o jsonpath='{.status.conditions[?(@.type==%q)].message}' shows the affected pod and partition and the recommended action." (include "hamstring.alerts.stages" $row) .condition)) }}
{{- end }}
{{- $nearlyFull := "max_over_time(hamstring_stage_state_nearly_full[2m]) == 1" }}
{{- if not (has "HamstringStateDegraded" $values.disabled) }}
{{- $nearlyFull = printf "%s unless on (namespace, pipeline, stage) max_over_time(hamstring_pipeline_problem{reason=\"StateMemoryFull\"}[2m])" $nearlyFull }}
{{- end }}
{{- if not (has "HamstringProcessorUnavailable" $values.disabled) }}
{{- $nearlyFull = printf "%s unless on (namespace, pipeline, stage) max_over_time(hamstring_pipeline_problem{reason=\"LookupTableTooLarge\"}[2m])" $nearlyFull }}
{{- end }}
{{- $alerts = append $alerts (dict
    "name" "HamstringStateNearlyFull" "for" "3m" "severity" "warning" "held" true
    "expr" (printf "max by (namespace, pipeline) (%s)" $nearlyFull)
    "summary" (printf "%s: a worker's state memory is nearly full" $pipeline)
    "description" "Partitions are blocked when the state reaches its limit. hamstring status shows the stage and suggests a memory limit.") }}
{{- $operator := list
    (dict "name" "HamstringSpecInvalid" "section" "SpecValid" "for" "5m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"SpecValid\",status=\"false\"}) == 1"
      "summary" (printf "%s: the spec is invalid" $pipeline)
      "description" "Running workers continue with the last valid spec. See the SpecValid condition for the validation errors.")
    (dict "name" "HamstringStalled" "section" "Stalled" "for" "5m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Stalled\",status=\"true\"}) == 1 unless on (namespace, pipeline) (hamstring_pipeline_condition{condition=\"SpecValid\",status=\"false\"} == 1 or hamstring_pipeline_condition{condition=\"IdentityConflict\",status=\"true\"} == 1)"
      "summary" (printf "%s: the latest spec is not running, and manual intervention is required" $pipeline)
      "description" "A rollout failed, or the operator cannot apply an object. See the Stalled condition for the cause.")
    (dict "name" "HamstringStatusWritesFail" "for" "5m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_status_write_failing) == 1"
      "summary" (printf "%s: the operator cannot update the pipeline status" $pipeline)
      "description" "The status shown by kubectl is stale, but metrics and the status page are current. See the StatusRejected Event or the operator log for the cause.")
    (dict "name" "HamstringNotReady" "section" "Ready" "for" "15m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Ready\",status=\"false\"}) == 1 and sum by (namespace, pipeline) (hamstring_stage_workers{state=\"wanted\"}) > 0"
      "summary" (printf "%s: not ready for 15 minutes" $pipeline)
      "description" "See the Ready condition for the most severe cause, which is either a problem with its own alert or a worker startup failure.")
    (dict "name" "HamstringReadyUnknown" "section" "Ready" "for" "15m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Ready\",status=\"unknown\"}) == 1"
      "summary" (printf "%s: pipeline readiness is unknown" $pipeline)
      "description" "The operator has not received current data from the workers or from Kafka for 15 minutes. The Ready condition shows which data is missing.")
    (dict "name" "HamstringOperatorDown" "for" "2m" "severity" "critical"
      "expr" (printf "max by (job, namespace) (hamstring_operator_leading{%[1]s}) == 0 or absent(hamstring_operator_leading{%[1]s})" $job)
      "summary" "no operator leader is running, or Prometheus is not scraping it"
      "description" "Workers keep running, but they are not monitored, repaired or scaled. Check the operator log.")
    (dict "name" "HamstringOperatorCannotWatch" "for" "5m" "severity" "warning"
      "expr" (include "hamstring.alerts.unwatched" .)
      "summary" "the operator cannot watch namespace {{ $labels.watched_namespace }}"
      "description" "Pipeline changes in this namespace are not detected, and statuses may be stale. Check the operator log for missing permissions or an unresponsive API server. The operator retries automatically.")
    (dict "name" "HamstringOperatorCrdOutdated" "for" "5m" "severity" "warning"
      "expr" "max by (namespace) (hamstring_operator_crd_missing_fields) > 0"
      "summary" "the HamstringPipeline CRD is older than the operator"
      "description" "Fields missing from the CRD cannot be set in the spec or reported in the status. The operator log lists these fields. Apply the CRD from this release.")
    (dict "name" "HamstringOperatorReconcileFails" "for" "10m" "severity" "warning"
      "expr" (printf "sum by (namespace, exception) (increase(hamstring_operator_unexpected_errors_total[10m]) or increase(operator_sdk_reconciliations_failed_total{%s}[10m])) > 3" $job)
      "summary" "reconciliation is failing repeatedly: {{ $labels.exception }}"
      "description" "See the operator log for the affected pipeline and the cause.")
    (dict "name" "HamstringOperatorQueueStuck" "for" "10m" "severity" "warning"
      "expr" (printf "min_over_time(operator_sdk_reconciliations_queue_size_hamstringpipeline{%s}[5m]) > 10" $job)
      "summary" "the reconciliation queue has held more than 10 pipelines for 15 minutes"
      "description" "The API server is slow, or the operator has insufficient CPU. Check the operator's CPU usage first.")
    (dict "name" "HamstringOperatorMemory" "for" "10m" "severity" "warning"
      "expr" (printf "sum by (namespace, pod) (jvm_memory_used_bytes{%s,area=\"heap\",id=~\".*Old.*|.*Tenured.*\"}) / sum by (namespace, pod) (jvm_memory_max_bytes{%s,area=\"heap\",id=~\".*Old.*|.*Tenured.*\"}) > 0.9" $job $job)
      "summary" "the operator's heap is nearly full"
      "description" "Increase the resources.limits.memory chart value. The maximum heap size is two thirds of this limit.") }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "hamstring.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (include "hamstring.labels" . | fromYaml) $values.labels | toYaml | nindent 4 }}
spec:
  groups:
    {{- range $group := list (dict "name" "hamstring-pipelines" "causes" $causes "rules" $alerts) (dict "name" "hamstring-operator" "rules" $operator) }}
    - name: {{ $group.name }}
      rules:
        {{- range $group.causes }}
        - record: hamstring:stage_cause
          expr: {{ .expr | quote }}
          labels: {cause: {{ .label }}}
        {{- end }}
        {{- range $group.rules }}
        {{- if not (has .name $values.disabled) }}
        - alert: {{ .name }}
          {{- if .held }}
          expr: |-
            {{- include "hamstring.alerts.held" (dict "name" .name "expr" .expr "job" $job) | nindent 12 }}
          {{- else }}
          expr: {{ .expr | quote }}
          {{- end }}
          for: {{ .for }}
          labels:
            {{- merge (dict "severity" .severity) $values.alertLabels | toYaml | nindent 12 }}
          annotations:
            summary: {{ .summary | quote }}
            description: {{ .description | quote }}
            runbook_url: {{ printf "%s#%s" $values.runbookUrl (lower (default .name .section)) | quote }}
        {{- end }}
        {{- end }}
    {{- end }}
{{- end }}
