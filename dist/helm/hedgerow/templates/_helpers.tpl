{{- define "hedgerow.labels" -}}
{app.kubernetes.io/name: hedgerow, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
{{- end }}

{{- define "hedgerow.domain" -}}
{{ .Release.Name }}-members.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "hedgerow.secret" -}}
{{ .Values.existingSecret | default .Release.Name }}
{{- end }}

{{- define "hedgerow.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (ternary .Release.Name "default" .Values.serviceAccount.create) | quote }}
{{- end }}
