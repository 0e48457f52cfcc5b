displayName: Docker Compose
zones: [a, b, c]
