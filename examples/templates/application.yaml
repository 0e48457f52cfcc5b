# An application whose instances Holdfast runs on a host and releases as canaries. Replace the address of the host's
# agent, and then start a deployment. See docs/guides/deployments.md.
kind: Host
id: host-1
spec:
  region: local
  zone: a
  agent: "127.0.1.4:15401"
  capacity: 10
---
kind: Cluster
id: shop
spec:
  routes:
    - host: shop.example.com
  check:
    path: /health
---
kind: Application
id: shop
spec:
  regions:
    local: {nodes: 2}
  rollout:
    strategy: {type: CANARY}
