{{/* The pipelines for which the alert of this name fires. */}}
{{- define "hamstring.alerts.firing" -}}
max by (namespace, pipeline) (ALERTS{alertname="{{ . }}",alertstate="firing"})
{{- end }}

{{/* The active problems of a row of files/alerts.yaml. */}}
{{- define "hamstring.alerts.problems" -}}
hamstring_pipeline_problem{condition="{{ .condition }}"{{ with .reasons }},reason=~"{{ join "|" . }}"{{ end }}}
{{- end }}

{{/* The stages that have a cause: 1 if its alert fires, and 0 before that. */}}
{{- define "hamstring.alerts.cause" -}}
{{- $stages := printf "max by (namespace, pipeline, stage) (%s)" (include "hamstring.alerts.problems" .) -}}
({{ $stages }} and on (namespace, pipeline) {{ include "hamstring.alerts.firing" .name }}) or 0 * {{ $stages }}
{{- end }}

{{/* The stages that wait for a feeder with one of these causes, with the value of that cause. */}}
{{- define "hamstring.alerts.feederCause" -}}
{{- $feeders := printf "label_replace(hamstring:stage_cause{cause=~%q}, \"feeder\", \"$1\", \"stage\", \"(.*)\")" (join "|" .) -}}
max by (namespace, pipeline, stage) (hamstring_stage_lookup_table_feeder_behind * on (namespace, pipeline, feeder) group_left () max by (namespace, pipeline, feeder) ({{ $feeders }}))
{{- end }}

{{/*
The stages in which one of .causes explains the problem of .row. A cause that does not fire yet delays only a problem of the
last minute, so that a cause that comes and goes hides nothing.
*/}}
{{- define "hamstring.alerts.explained" -}}
{{- $causes := printf "hamstring:stage_cause{cause=~%q}" (join "|" .causes) -}}
(
  max_over_time({{ $causes }}[2m]) == 1
  or ({{ $causes }}
    unless on (namespace, pipeline, stage) {{ include "hamstring.alerts.problems" .row }} offset 1m
    unless on (namespace, pipeline) {{ include "hamstring.alerts.firing" .row.name }}))
{{- end }}

{{/*
The pipelines that have the problem of .row in a stage in which none of .causes explains it. .standstillCauses explain only the
row's standstill.
*/}}
{{- define "hamstring.alerts.active" -}}
{{- $problems := include "hamstring.alerts.problems" .row -}}
{{- $condition := printf "max by (namespace, pipeline) (hamstring_pipeline_condition{condition=%q,status=\"true\"}) == 1" .row.condition -}}
{{- if or .causes .standstillCauses -}}
max by (namespace, pipeline) ({{ $problems }}
{{- if .causes }} unless on (namespace, pipeline, stage) {{ include "hamstring.alerts.explained" . }}{{ end }}
{{- with .standstillCauses }}
  unless on (namespace, pipeline, stage) ({{ include "hamstring.alerts.explained" (dict "row" $.row "causes" .) }}
  and on (namespace, pipeline, stage) max_over_time({{ include "hamstring.alerts.problems" (dict "condition" $.row.condition "reasons" (list $.row.standstill)) }}[2m]))
{{- end }})
{{- else if .row.reasons -}}
max by (namespace, pipeline) ({{ $problems }})
{{- else -}}
{{ $condition }}
{{- end -}}
{{- end }}

{{/* Keeps an alert firing while the leader has not polled its pipeline, has not listed its namespace, or is gone. */}}
{{- define "hamstring.alerts.held" -}}
{{- $firing := include "hamstring.alerts.firing" .name -}}
({{ .expr }})
or ({{ $firing }} and on (namespace, pipeline) hamstring_pipeline_unjudged)
or ({{ $firing }} and on (namespace) hamstring_pipeline_unjudged{pipeline=""})
or ({{ $firing }}
  unless on (namespace, pipeline) hamstring_pipeline_condition{condition="Ready"}
  unless on () hamstring_operator_leading{ {{- .job }}} == 1)
{{- end }}

{{/* A template for Prometheus that names stage and reason of each problem of a row. A held alert names the latest ones. */}}
{{- define "hamstring.alerts.stages" -}}
{{- $problems := include "hamstring.alerts.problems" . | replace "}" ",namespace=%[1]q,pipeline=%[2]q}" -}}
{{- $query := printf "max by (stage, reason) (%s or on () last_over_time(%s[1h]))" $problems $problems -}}
{{ printf "{{ range printf `%s` $labels.namespace $labels.pipeline | query | sortByLabel `stage` }}" $query -}}
{{ "{{ with .Labels.stage }}Stage {{ . }}: {{ end }}{{ .Labels.reason }}. {{ end }}" -}}
{{- end }}

{{/* The namespaces that the operator cannot watch. No AlertmanagerConfig matches "*", so that alert uses the release's namespace. */}}
{{- define "hamstring.alerts.unwatched" -}}
{{- $unwatched := "max by (namespace) (hamstring_operator_unwatched_namespace) == 1" -}}
label_replace(label_replace({{ $unwatched }}, "watched_namespace", "$1", "namespace", "(.*)"), "namespace", {{ .Release.Namespace | quote }}, "namespace", "[*]")
{{- end }}
