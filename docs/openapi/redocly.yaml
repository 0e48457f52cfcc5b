# The rules with which GeneratedClientsIT lints openapi.yaml. Every warning of the recommended set is an error.
extends: [recommended-strict]
rules:
  # The document is part of the repository, and has no license of its own.
  info-license: "off"
  info-license-strict: "off"
