apiVersion: example.com/v1
kind: Mill
metadata: {name: north}
volumes: []
