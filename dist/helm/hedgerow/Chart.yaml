apiVersion: v2
name: hedgerow
description: A replicated Hedgerow cluster
version: 0.1.0
kubeVersion: ">=1.27.0-0"
