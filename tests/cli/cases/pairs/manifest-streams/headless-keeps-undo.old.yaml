apiVersion: v1
kind: Service
metadata: {name: queue}
spec:
  selector: {app: queue}
  ports: [{port: 5672}]
  clusterIP: None
---
apiVersion: v1
kind: ConfigMap
metadata: {name: x}
