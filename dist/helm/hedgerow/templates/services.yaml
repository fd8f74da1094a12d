apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "hedgerow.labels" . }}
  annotations: {{ toJson .Values.serviceAnnotations }}
spec:
  selector: {{ include "hedgerow.labels" . }}
  ports:
    - {name: https, port: 7420}
    - {name: bolt, port: 7687}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-members
  labels: {{ include "hedgerow.labels" . }}
spec:
  clusterIP: None
  # a member is ready only after it has reached the others
  publishNotReadyAddresses: true
  selector: {{ include "hedgerow.labels" . }}
  ports:
    - {name: raft, port: 7421}
