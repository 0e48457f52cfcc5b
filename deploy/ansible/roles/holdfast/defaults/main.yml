# Required. The directory with the Debian packages and the command line's archive of a release, on the machine that runs Ansible.
holdfast_packages: ""

# The directory in which the keys, passwords, tokens and certificates are generated. Back it up.
holdfast_secrets: "{{ inventory_dir }}/holdfast-secrets"

# An unused IPv4 address in the hosts' subnet, which keepalived assigns to one of them. Required without holdfast_dns.
holdfast_address: ""

# A DNS name for clients, which the certificates include. Required with holdfast_dns.
holdfast_name: ""

# Publishes the healthy gateways as holdfast_name instead of using a floating address. See
# docs/guides/endpoint-publication.md. {server: ns.example.org, zone: example.org, key_name: holdfast, secret: BASE64},
# and optionally a port.
holdfast_dns: {}

# Required. A repository as in docs/guides/backups.md, such as {s3: {...}}, or {directory: PATH} on storage that all
# hosts mount. Each database gets its own encryption key.
holdfast_backup_repository: {}

# PostgreSQL clusters by ID. Each has a node on every host, and a database and its owner with that name. Clients use
# `port` for the primary, and the next port for the standbys. `spec` is merged over the cluster's declaration.
holdfast_databases:
  app: {port: 5432}

# The PostgreSQL major version, which APT must offer. It cannot change after the first run. Default: the distribution's.
holdfast_postgresql_version: ""

# The parent of the data directories, and the free space that a new host or database needs there, in GiB.
holdfast_data_directory: /var/lib/postgresql/holdfast
holdfast_min_free_space: 10

# Files with the certificate chain and the key for HTTPS on port 443. Default: a generated certificate.
holdfast_https_certificate: ""
holdfast_https_key: ""

# Settings that are merged over those of the control plane and of the gateways, such as alert receivers. See
# docs/reference/configuration.md.
holdfast_control_settings: {}
holdfast_gateway_settings: {}

# How long a run waits for new databases, their first backups and changed parameters. The changes continue afterward.
holdfast_apply_timeout: 15m

# The region of all hosts.
holdfast_region: main

# For each host: its zone (default: its name), and the IPv4 address at which the others reach it (default: that of its
# default route).
holdfast_zone: ""
holdfast_host_address: ""

# Runs a task with one SSH request instead of several. Set it to false if sudo has the option requiretty.
ansible_pipelining: true  # noqa: var-naming[no-role-prefix]

# Uses the host's Python without a warning.
ansible_python_interpreter: auto_silent  # noqa: var-naming[no-role-prefix]
