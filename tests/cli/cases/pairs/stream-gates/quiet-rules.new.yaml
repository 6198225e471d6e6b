apiVersion: v1
kind: ServiceAccount
metadata: {name: miller}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: grain}
data: {mode: fine}
