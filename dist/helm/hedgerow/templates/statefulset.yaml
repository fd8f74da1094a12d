{{- $domain := include "hedgerow.domain" . }}
{{- $peers := list }}
{{- range until (int .Values.replicas) }}
{{- $peers = append $peers (printf "%s-%d.%s:7420" $.Release.Name . $domain) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "hedgerow.labels" . }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-members
  # no pod is ready without a majority; updates still replace one pod at a time
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{ include "hedgerow.labels" . }}
  template:
    metadata:
      labels: {{ include "hedgerow.labels" . }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      # a Service named hedgerow would set HEDGEROW_PORT
      enableServiceLinks: false
      serviceAccountName: {{ include "hedgerow.serviceAccount" . }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      priorityClassName: {{ quote .Values.priorityClassName }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 7420
        fsGroup: 7420
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{ include "hedgerow.labels" . }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ include "hedgerow.labels" . }}
      containers:
        - name: hedgerow
          image: {{ required "Set image to one that you have built from dist/Dockerfile" .Values.image | quote }}
          command: [hedgerow, up]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: HOME, value: /var/lib/hedgerow}
            - {name: HEDGEROW_DATA, value: /var/lib/hedgerow/data}
            - {name: HEDGEROW_BIND, value: 0.0.0.0}
            - {name: HEDGEROW_ADVERTISE, value: "$(POD).{{ $domain }}"}
            - {name: HEDGEROW_HEAP, value: {{ .Values.heap | quote }}}
            - {name: HEDGEROW_CLUSTER_ADDRESS, value: "$(POD).{{ $domain }}:7421"}
            - {name: HEDGEROW_PEERS, value: {{ join "," $peers | quote }}}
            - {name: HEDGEROW_PEER_TOKEN, valueFrom: {secretKeyRef: {name: {{ include "hedgerow.secret" . }}, key: token}}}
            - {name: HEDGEROW_TLS_CERTIFICATE, value: /etc/hedgerow/tls.crt}
            - {name: HEDGEROW_TLS_KEY, value: /etc/hedgerow/tls.key}
            - {name: HEDGEROW_URL, value: "https://$(POD).{{ $domain }}:7420"}
            - {name: HEDGEROW_TOKEN, value: "$(HEDGEROW_PEER_TOKEN)"}
            - {name: HEDGEROW_CA, value: /etc/hedgerow/tls.crt}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: https, containerPort: 7420}
            - {name: raft, containerPort: 7421}
            - {name: bolt, containerPort: 7687}
          readinessProbe:
            httpGet: {path: /readyz, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /healthz, port: https, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 12
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/hedgerow}
            - {name: secret, mountPath: /etc/hedgerow, readOnly: true}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - name: secret
          secret: {secretName: {{ include "hedgerow.secret" . }}, defaultMode: 288} # 0440
        - {name: tmp, emptyDir: {}}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage | quote }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "hedgerow.labels" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "hedgerow.labels" . }}
