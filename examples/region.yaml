# A second region. It has no nodes yet, so you can evacuate it and fail back without moving any traffic.
kind: Region
id: remote
spec:
  displayName: Remote site
  zones: [a, b]
---
# Rejects any change to routing controls that would turn the cluster "sample" off in the region "local".
kind: SafetyRule
id: keep-sample-on
spec:
  controls: [local/sample]
  atLeast: 1
