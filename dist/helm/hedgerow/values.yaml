# Required. There is no public image: build dist/Dockerfile and push it to your registry.
image: ""
imagePullSecrets: []
# 1, 3 or 5. Before you lower it, remove the members with `hedgerow cluster remove`.
replicas: 3
# Of the JVM, such as 512m or 4g, and at most half of the memory limit. Empty derives it from that limit.
heap: ""
resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi}
storage: 20Gi
storageClass: ""
clusterDomain: cluster.local
# A Secret with `token`, `tls.crt` and `tls.key`. Without it the chart generates one at the first
# installation. Tools that only render templates, such as Argo CD, need it.
existingSecret: ""
# Further variables of the container, such as {name: HEDGEROW_OPERATION_WORKERS, value: "8"}.
env: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podAnnotations: {}
serviceAnnotations: {}
serviceAccount:
  create: true
  # By default the release's name, or the namespace's default account if none is created.
  name: ""
  annotations: {}
# For example a directory for `archive-location`.
extraVolumes: []
extraVolumeMounts: []
