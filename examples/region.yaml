# A second region. It has no nodes yet, so you can evacuate it and fail back without moving any traffic.
kind: Region
id: remote
displayName: Remote site
zones: [a, b]
---
# Rejects any change to routing controls that would turn the cluster "sample" off in the region "local".
kind: SafetyRule
id: keep-sample-on
controls: [local/sample]
atLeast: 1
