version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /deploy/release]
    schedule: {interval: weekly}
    groups:
      spring:
        patterns: ["org.springframework*", "org.springdoc:*", "io.projectreactor*", "io.netty:*"]
      other:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule: {interval: monthly}
    groups:
      actions:
        patterns: ["*"]
