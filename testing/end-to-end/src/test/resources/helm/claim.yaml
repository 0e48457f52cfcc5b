# Several pods can mount this claim only on a cluster with one node.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: CLAIM_NAME
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
