{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "hedgerow.serviceAccount" . }}
  labels: {{ include "hedgerow.labels" . }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
{{- else if .Values.serviceAccount.annotations }}
{{- fail "serviceAccount.annotations needs serviceAccount.create: annotate an existing account yourself" }}
{{- end }}
