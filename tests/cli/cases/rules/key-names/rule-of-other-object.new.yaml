apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: r
spec: {"port":{"targetPort":80}}
---
apiVersion: v1
kind: Service
metadata:
  name: s
spec: {"ports":[{"port":81}]}
