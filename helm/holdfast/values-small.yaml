# The smallest installation that survives the loss of any one of three Kubernetes nodes. Add image.registry, and your
# clusters. See docs/getting-started/kubernetes.md.
compactControlPlane: true

health:
  replicas: 3
  resources:
    requests: {cpu: 200m, memory: 512Mi}
    limits: {memory: 1Gi}
failover: {replicas: 0}
region: {replicas: 0}

gateway:
  resources:
    requests: {cpu: 200m, memory: 384Mi}

store:
  highlyAvailable: true

# No node gets a second pod of a component. While a node is lost, the pods that it had wait for its return or replacement.
pod:
  minNodes: 3
  topologySpread:
    kubernetes.io/hostname: DoNotSchedule
