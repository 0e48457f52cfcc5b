# An application that knows nothing but its Secret.
apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: shop
      image: AGENT_IMAGE
      command: [sleep, infinity]
      volumeMounts: [{name: database, mountPath: /run/secrets/postgresql/shop, readOnly: true}]
  volumes:
    - {name: database, secret: {secretName: holdfast-app-db-shop}}
