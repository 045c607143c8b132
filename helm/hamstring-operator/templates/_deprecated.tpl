{{/* Translates deprecated values. They have no defaults, and win over a successor that holds its default. */}}

{{- define "hamstring.pollInterval" -}}
{{- if and .Values.sweepInterval (eq .Values.pollInterval "5s") }}{{ .Values.sweepInterval }}{{ else }}{{ .Values.pollInterval }}{{ end }}
{{- end }}

{{/* extraEnv as JSON, after the variables of env and envValueFrom that it does not set itself. */}}
{{- define "hamstring.extraEnv" -}}
{{- $former := dict }}
{{- range $name, $value := .Values.env }}
{{- /* toString would write 1800000 as 1.8e+06. */}}
{{- $_ := set $former $name (dict "name" $name "value" (kindIs "string" $value | ternary $value (toJson $value))) }}
{{- end }}
{{- range $name, $from := .Values.envValueFrom }}
{{- $_ := set $former $name (dict "name" $name "valueFrom" $from) }}
{{- end }}
{{- range .Values.extraEnv }}{{ $_ := unset $former .name }}{{ end }}
{{- $variables := list }}
{{- range $former }}{{ $variables = append $variables . }}{{ end }}
{{- concat $variables (default list .Values.extraEnv) | toJson }}
{{- end }}

{{- define "hamstring.deprecationNotes" -}}
{{- range $former, $successor := dict "env" "extraEnv" "envValueFrom" "extraEnv" "sweepInterval" "pollInterval" }}
{{- if get $.Values $former }}

The value {{ $former }} is deprecated. Use {{ $successor }}.
{{- end }}
{{- end }}
{{- end }}
