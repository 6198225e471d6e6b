apiVersion: example.com/v1
kind: Mill
metadata: {name: north}
volumes:
- {name: scripts, configMap: {name: scripts-of-the-north-mill, defaultMode: 0755}}
