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
{{- $causes = append $causes (merge (dict) $cause $row) }}
{{- end }}
{{- end }}
{{- $alerts := list }}
{{- range $row := $file.conditions }}
{{- $explainedBy := list }}
{{- $standstillBy := list }}
{{- range $causes }}
{{- if and (has (default $row.condition $row.alert) .explains) (has .severity (list "critical" $row.severity)) }}
{{- if and .singlePartitions $row.standstill }}
{{- $standstillBy = append $standstillBy .name }}
{{- else }}
{{- $explainedBy = append $explainedBy .name }}
{{- end }}
{{- end }}
{{- end }}
{{- $alerts = append $alerts (dict
    "name" .name "section" .condition "for" .for "severity" .severity "held" true
    "expr" (include "hamstring.alerts.active" (dict "row" $row "causes" $explainedBy "standstillCauses" $standstillBy))
    "summary" (printf "%s: %s" $pipeline .summary)
    "description" (printf "%skubectl -n {{ $labels.namespace }} get hpl {{ $labels.pipeline }} -o jsonpath='{.status.conditions[?(@.type==%q)].message}' says which pod and partition, and what to do." (include "hamstring.alerts.stages" $row) .condition)) }}
{{- end }}
{{- $nearlyFull := "max_over_time(hamstring_stage_state_nearly_full[2m]) == 1" }}
{{- if not (has "HamstringStateDegraded" $values.disabled) }}
{{- $nearlyFull = printf "%s unless on (namespace, pipeline, stage) max_over_time(hamstring_pipeline_problem{reason=\"StateMemoryFull\"}[2m])" $nearlyFull }}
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
      "description" "Running workers continue with the last valid spec. The condition SpecValid lists all problems.")
    (dict "name" "HamstringStalled" "section" "Stalled" "for" "5m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Stalled\",status=\"true\"}) == 1 unless on (namespace, pipeline) (hamstring_pipeline_condition{condition=\"SpecValid\",status=\"false\"} == 1 or hamstring_pipeline_condition{condition=\"IdentityConflict\",status=\"true\"} == 1)"
      "summary" (printf "%s: the latest spec does not run, and a person must act" $pipeline)
      "description" "A rollout has failed, or the operator cannot apply an object. The condition Stalled says why.")
    (dict "name" "HamstringStatusWritesFail" "for" "5m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_status_write_failing) == 1"
      "summary" (printf "%s: the operator cannot write its status" $pipeline)
      "description" "What kubectl shows is outdated; metrics and the status page are not. The Event StatusRejected or the operator's log names the cause.")
    (dict "name" "HamstringNotReady" "section" "Ready" "for" "15m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Ready\",status=\"false\"}) == 1 and sum by (namespace, pipeline) (hamstring_stage_workers{state=\"wanted\"}) > 0"
      "summary" (printf "%s: not ready for 15 minutes" $pipeline)
      "description" "The condition Ready names the most severe reason: a problem with its own alert, or workers that do not start.")
    (dict "name" "HamstringReadyUnknown" "section" "Ready" "for" "15m" "severity" "warning" "held" true
      "expr" "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=\"Ready\",status=\"unknown\"}) == 1"
      "summary" (printf "%s: its state is unknown" $pipeline)
      "description" "The operator has had no recent information from the workers or from Kafka for 15 minutes. The condition Ready names what is missing.")
    (dict "name" "HamstringOperatorDown" "for" "2m" "severity" "critical"
      "expr" (printf "max by (job, namespace) (hamstring_operator_leading{%[1]s}) == 0 or (absent(hamstring_operator_leading{%[1]s}) and absent(operator_sdk_reconciliations_queue_size_hamstringpipeline{%[1]s}))" $job)
      "summary" "no operator runs and leads, or Prometheus does not scrape it"
      "description" "The workers continue, but they are not monitored, repaired or scaled. Read the log of the operator's pod.")
    (dict "name" "HamstringOperatorCannotWatch" "for" "5m" "severity" "warning"
      "expr" (include "hamstring.alerts.unwatched" .)
      "summary" "the operator cannot watch namespace {{ $labels.watched_namespace }}"
      "description" "The operator misses changes of pipelines there, and their status can be wrong. Either it lacks permissions or the API server does not answer; the operator's log says which. It keeps trying.")
    (dict "name" "HamstringOperatorCrdOutdated" "for" "5m" "severity" "warning"
      "expr" "max by (namespace) (hamstring_operator_crd_missing_fields) > 0"
      "summary" "the CRD HamstringPipeline is older than the operator"
      "description" "Fields that the CRD lacks cannot be set in a spec and are missing in the status. The operator's log names them; apply the CRD of this release.")
    (dict "name" "HamstringOperatorReconcileFails" "for" "10m" "severity" "warning"
      "expr" (printf "sum by (namespace, exception) (increase(hamstring_operator_unexpected_errors_total[10m]) or increase(operator_sdk_reconciliations_failed_total{%s}[10m])) > 3" $job)
      "summary" "reconciliations fail repeatedly: {{ $labels.exception }}"
      "description" "The operator's log names the pipeline and the cause.")
    (dict "name" "HamstringOperatorQueueStuck" "for" "10m" "severity" "warning"
      "expr" (printf "min_over_time(operator_sdk_reconciliations_queue_size_hamstringpipeline{%s}[5m]) > 10" $job)
      "summary" "more than 10 pipelines have been waiting for the operator for minutes"
      "description" "The API server is slow, or the operator has too little CPU. Check the operator's CPU usage first.")
    (dict "name" "HamstringOperatorMemory" "for" "10m" "severity" "warning"
      "expr" (printf "sum by (namespace, pod) (jvm_memory_used_bytes{%s,area=\"heap\",id=~\".*Old.*|.*Tenured.*\"}) / sum by (namespace, pod) (jvm_memory_max_bytes{%s,area=\"heap\",id=~\".*Old.*|.*Tenured.*\"}) > 0.9" $job $job)
      "summary" "the operator's heap is nearly full"
      "description" "Raise resources.limits.memory in the chart's values. The heap is two thirds of it.") }}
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
          expr: {{ include "hamstring.alerts.cause" . | quote }}
          labels: {cause: {{ .name }}}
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
