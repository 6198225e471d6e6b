apiVersion: v1
kind: Service
metadata: {name: queue}
spec:
  selector: {app: queue}
  ports: [{port: 5672}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: x}
