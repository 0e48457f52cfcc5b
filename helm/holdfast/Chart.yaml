apiVersion: v2
name: holdfast
description: Keeps HTTP services and PostgreSQL available through the loss of a node, zone or region
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.30.0-0"
keywords: [high-availability, failover, postgresql, gateway]
