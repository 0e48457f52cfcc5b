holdfast_hosts: "{{ groups['holdfast'] | sort }}"

# The other playbooks set the action.
holdfast_is_upgrade: "{{ holdfast_action | default('') == 'upgrade' }}"

# Each of holdfast_checks is a condition, and the message that applies if it is false.
holdfast_problems: "{{ holdfast_checks | rejectattr(0) | map('last') }}"

holdfast_client_host: "{{ holdfast_name or holdfast_address }}"
holdfast_client_hosts: "{{ [holdfast_name, holdfast_address] | select }}"
holdfast_addresses: "{{ holdfast_hosts | map('extract', hostvars, ['holdfast_host', 'address']) }}"
holdfast_peers: "{{ holdfast_addresses | reject('eq', holdfast_host.address) }}"
holdfast_store_hosts: "{{ holdfast_layout.store_hosts | map('extract', hostvars, 'holdfast_host') }}"
holdfast_has_store: "{{ inventory_hostname in holdfast_layout.store_hosts }}"
holdfast_etcd_endpoints: "{{ holdfast_store_hosts | map(attribute='address') | map('regex_replace', '^(.+)$', 'https://\\1:2379') }}"

holdfast_distribution_postgresql: {bookworm: 15, trixie: 17, noble: 16}
holdfast_system_packages: >-
  {{ ['postgresql-' ~ holdfast_layout.postgresql_version, 'pgbackrest', 'curl', 'openssl', 'ca-certificates', 'p11-kit']
     + (['etcd-server', 'etcd-client'] if holdfast_has_store else [])
     + (['keepalived', 'nftables', 'iputils-ping'] if holdfast_address else []) }}
holdfast_own_packages: [cli, agent, gateway, control-plane]
holdfast_installed_version: "{{ ansible_facts.packages['holdfast-control-plane'][0].version | default('') | replace('~', '-') }}"
holdfast_wanted_version: "{{ holdfast_files | first | basename | regex_search('(?<=_)[^_]+(?=_)') }}"
holdfast_cli_archives: "{{ query('ansible.builtin.fileglob', (holdfast_packages | expanduser | realpath) ~ '/holdfast-cli-*.tar.gz') }}"

holdfast_ports: "{{ dict(holdfast_databases | zip(holdfast_databases.values() | map(attribute='port'))) }}"
holdfast_listener_ports: >-
  {{ holdfast_ports.values() | product([0, 1]) | map('sum') }}
holdfast_client_ports: "{{ [80, 443, 9000] + holdfast_listener_ports }}"

# The PostgreSQL clusters, including the store, and those that have a node on this host.
holdfast_clusters: "{{ lookup('ansible.builtin.template', 'clusters.j2') | from_yaml }}"
holdfast_local_clusters: "{{ holdfast_clusters | selectattr('hosts', 'contains', inventory_hostname) }}"

# The long-running units of this host, with their readiness probes and the files that they read only when they start.
holdfast_units: "{{ lookup('ansible.builtin.template', 'units.j2') | from_yaml }}"

holdfast_cli_environment:
  HOLDFAST_SERVER: https://127.0.0.1:9000
  HOLDFAST_CA_CERT: /etc/holdfast/ca.crt
  HOLDFAST_TOKEN_FILE: /etc/holdfast/secrets/admin-token

holdfast_etcdctl_environment:
  ETCDCTL_API: "3"
  ETCDCTL_ENDPOINTS: "{{ holdfast_etcd_endpoints | reject('contains', '/' ~ holdfast_host.address ~ ':') | join(',') }}"
  ETCDCTL_CACERT: /etc/holdfast/etcd-ca.crt
  ETCDCTL_CERT: /etc/holdfast/etcd/tls.pem
  ETCDCTL_KEY: /etc/holdfast/etcd/tls.pem

# The attempts of every wait, 2 s apart.
holdfast_attempts: 300
