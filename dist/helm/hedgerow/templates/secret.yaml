{{- if not .Values.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "hedgerow.labels" . }}
  # the volumes outlive the release, and their store knows this token
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with lookup "v1" "Secret" .Release.Namespace .Release.Name }}
  {{- toYaml .data | nindent 2 }}
  {{- else }}
  {{- $service := printf "%s.%s.svc" .Release.Name .Release.Namespace }}
  {{- $names := list "localhost" .Release.Name (printf "%s.%s" .Release.Name .Release.Namespace) $service (printf "%s.%s" $service .Values.clusterDomain) (printf "*.%s" (include "hedgerow.domain" .)) }}
  {{- $members := printf "*.%s-members" .Release.Name }}
  {{- $names = concat $names (list $members (printf "%s.%s" $members .Release.Namespace) (printf "%s.%s.svc" $members .Release.Namespace)) }}
  {{- $authority := genCA (printf "Hedgerow %s" .Release.Name) 3650 }}
  {{- $server := genSignedCert .Release.Name (list "127.0.0.1") $names 825 $authority }}
  token: {{ printf "hg_%s" (randAlphaNum 64) | b64enc }}
  ca.crt: {{ $authority.Cert | b64enc }}
  tls.crt: {{ $server.Cert | b64enc }}
  tls.key: {{ $server.Key | b64enc }}
  {{- end }}
{{- end }}
