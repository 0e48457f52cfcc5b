namespace: holdfast
name: hosts
version: 0.2.0
description: Installs and maintains a redundant Holdfast with PostgreSQL on Debian hosts
readme: README.md
authors: [Holdfast maintainers]
repository: https://example.org/holdfast
tags: [database, infrastructure, linux]
build_ignore: [.ansible, .ansible-lint]
