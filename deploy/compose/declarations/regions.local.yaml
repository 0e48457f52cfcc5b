kind: Region
id: local
spec:
  displayName: Docker Compose
  zones: [a, b, c]
