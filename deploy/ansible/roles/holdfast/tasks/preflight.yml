- name: Resolve the path of the secrets
  ansible.builtin.set_fact:
    holdfast_secrets: "{{ holdfast_secrets | expanduser | realpath }}"

- name: Check the variables
  run_once: true
  vars:
    holdfast_checks:
      - ["{{ 3 <= holdfast_hosts | length <= 7 }}", "The group holdfast must have three to seven hosts."]
      - ["{{ ansible_play_hosts | sort == holdfast_hosts }}", "Every host of the group holdfast must be reachable; do not use --limit."]
      - ["{{ not ansible_check_mode }}", "--check is not supported. The preflight checks of every run change nothing."]
      - ["{{ holdfast_secrets is abs }}", "With -e, holdfast_secrets must be an absolute path."]
      - ["{{ holdfast_packages | length > 0 }}", "holdfast_packages must name the directory of a release."]
      - - "{{ (holdfast_address | length > 0) != (holdfast_dns | length > 0) }}"
        - "Set either holdfast_address or holdfast_dns, so that clients have one address."
      - ["{{ holdfast_address is match('([0-9]{1,3}([.][0-9]{1,3}){3})?$') }}", "holdfast_address must be an IPv4 address without a prefix length."]
      - - "{{ not holdfast_dns or (holdfast_name | length > 0 and holdfast_dns is superset(['server', 'zone', 'key_name', 'secret'])) }}"
        - "holdfast_dns needs server, zone, key_name and secret, and holdfast_name must be set."
      - ["{{ holdfast_backup_repository | length > 0 }}", "holdfast_backup_repository must name a directory or a bucket."]
      - - "{{ holdfast_databases | reject('match', '(?!holdfast|postgres$|store$|gateways?$)[a-z]([a-z0-9-]{0,28}[a-z0-9])?$') | length == 0 }}"
        - "A key of holdfast_databases must be a DNS label of at most 30 characters, and not holdfast*, postgres, store or gateways."
      - - "{{ holdfast_databases.values() | map(attribute='port', default=0) | reject('in', range(1024, 8999)) | length == 0 }}"
        - "Each of holdfast_databases needs a port from 1024 to 8998."
      - - "{{ (holdfast_https_certificate | length > 0) == (holdfast_https_key | length > 0) }}"
        - "Set both holdfast_https_certificate and holdfast_https_key, or neither."
  ansible.builtin.assert: {that: holdfast_problems | length == 0, fail_msg: "{{ holdfast_problems }}", quiet: true}

- name: Read the host's packages
  ansible.builtin.package_facts:
    manager: apt

- name: Inspect the host
  ansible.builtin.script:
    cmd: inspect-host {{ [holdfast_data_directory, holdfast_backup_repository.directory | default(''), holdfast_address] | map('quote') | join(' ') }}
  register: holdfast_inspection
  changed_when: false

# The file is written by the first run, and updated by each run that succeeds.
- name: Describe the host and the installation
  vars:
    file: "{{ holdfast_secrets }}/layout.json"
    address: "{{ holdfast_host_address or ansible_facts.default_ipv4.address | default('') }}"
    inspection: "{{ holdfast_inspection.stdout.partition('# inspection')[2] | from_yaml }}"
    first:
      store_hosts: "{{ holdfast_hosts[:3] }}"
      postgresql_version: "{{ holdfast_postgresql_version or holdfast_distribution_postgresql[ansible_facts.distribution_release] | default('') }}"
      data_directory: "{{ holdfast_data_directory }}"
      hosts: {}
      ports: {}
  ansible.builtin.set_fact:
    holdfast_layout: "{{ (lookup('ansible.builtin.file', file) | from_json) if file is exists else first }}"
    holdfast_found: "{{ inspection }}"
    holdfast_host:
      id: "{{ inventory_hostname_short }}"
      zone: "{{ holdfast_zone or inventory_hostname_short }}"
      address: "{{ address }}"
      interface: "{{ inspection.interfaces[address] | default('') }}"
    holdfast_files: "{{ query('ansible.builtin.fileglob', (holdfast_packages | expanduser | realpath) ~ '/holdfast-*.deb') }}"

- name: Check the installation
  run_once: true
  vars:
    ports: "{{ holdfast_listener_ports + [2379, 2380] }}"
    lost: "{{ holdfast_layout.store_hosts | difference(holdfast_hosts) }}"
    omitted: >-
      {{ (holdfast_layout.hosts | difference(holdfast_hosts) + holdfast_layout.ports | difference(holdfast_databases))
         | difference(holdfast_forget | default('') | split(',')) }}
    ids: "{{ holdfast_hosts | map('extract', hostvars, ['holdfast_host', 'id']) }}"
    zones: "{{ holdfast_layout.store_hosts | intersect(holdfast_hosts) | map('extract', hostvars, ['holdfast_host', 'zone']) }}"
    found: "{{ holdfast_hosts | map('extract', hostvars, 'holdfast_found') }}"
    keyless: >-
      {{ found | map(attribute='clusters') | flatten | intersect(holdfast_databases)
         | map('regex_replace', '^(.+)$', holdfast_secrets ~ '/clusters/\1/backup-key') | reject('exists') }}
    needed: "{{ holdfast_files | select('search', '/holdfast-(runtime-.*|' ~ holdfast_own_packages | join('|') ~ ')_') }}"
    versions: "{{ holdfast_files | map('basename') | map('regex_search', '(?<=_)[^_]+(?=_)') | unique }}"
    holdfast_checks:
      - - "{{ versions | length == 1 and needed | length == 5 }}"
        - "{{ holdfast_packages }} must have the Debian packages of exactly one release (got {{ holdfast_files | map('basename') }})."
      - ["{{ holdfast_cli_archives | length == 1 }}", "{{ holdfast_packages }} must also have holdfast-cli-VERSION.tar.gz of that release."]
      - ["{{ ports | unique | length == ports | length }}", "Each of holdfast_databases needs its own port and the next, other than 2379 and 2380."]
      - ["{{ ids | unique | length == ids | length }}", "The first labels of the hosts' names must differ (got {{ ids }})."]
      - ["{{ lost | length == 0 }}", "The hosts {{ lost }} run the store and must stay in the inventory. A replacement takes the same name."]
      - - "{{ omitted | length == 0 }}"
        - >-
          The inventory omits {{ omitted | join(', ') }}. If such a host is shut down for good, or such a database is deleted,
          add -e holdfast_forget={{ omitted | join(',') }}.
      - ["{{ zones | unique | length == 3 }}", "The first three hosts run the store, and must be in different zones (got {{ zones }})."]
      - - "{{ holdfast_addresses | unique | length == holdfast_hosts | length }}"
        - "Each host needs its own address (got {{ holdfast_addresses }}). Correct ansible_host, or set holdfast_host_address."
      - ["{{ holdfast_address not in holdfast_addresses }}", "holdfast_address must not be the address of a host."]
      - - "{{ found | selectattr('authority') | length > 0 or found | selectattr('address_is_used') | length == 0 }}"
        - "Another machine uses {{ holdfast_address }}. Set holdfast_address to an unused address."
      - ["{{ keyless | length == 0 }}", "The files {{ keyless }} of existing databases are missing. Restore the newest backup of the secrets."]
      - - "{{ holdfast_postgresql_version | string in ['', holdfast_layout.postgresql_version | string] }}"
        - "holdfast_postgresql_version must stay {{ holdfast_layout.postgresql_version }}. See docs/guides/major-upgrades.md."
      - ["{{ holdfast_data_directory == holdfast_layout.data_directory }}", "holdfast_data_directory must stay {{ holdfast_layout.data_directory }}."]
      - - "{{ holdfast_layout.ports | combine(holdfast_ports) == holdfast_ports | combine(holdfast_layout.ports) }}"
        - "The ports of existing databases cannot change; they are {{ holdfast_layout.ports }}."
  ansible.builtin.assert: {that: holdfast_problems | length == 0, fail_msg: "{{ holdfast_problems }}", quiet: true}

# The hosts read their clocks at different moments, so the check of the skew allows for the time that has passed.
- name: Note the time
  run_once: true
  ansible.builtin.set_fact:
    holdfast_clock_start: "{{ now().timestamp() }}"

- name: Read the clock
  ansible.builtin.command: date +%s
  register: holdfast_clock
  changed_when: false

- name: Check the host
  vars:
    installed: "{{ holdfast_installed_version }}"
    wanted: "{{ holdfast_wanted_version }}"
    authority_file: "{{ holdfast_secrets }}/authority/ca.crt"
    authority: "{{ lookup('ansible.builtin.file', authority_file, rstrip=false) | hash('sha256') if authority_file is exists else 'none' }}"
    is_new: "{{ not holdfast_found.authority }}"
    new_clusters: "{{ holdfast_local_clusters | rejectattr('id', 'in', holdfast_found.clusters) }}"
    new_ports: >-
      {{ ([80, 443, 9000, 9101, 9201, 9301] + ([2379, 2380] if holdfast_has_store else []) if is_new else [])
         + new_clusters | map(attribute='server_port') | list + new_clusters | map(attribute='agent_port') | list
         + new_clusters | map(attribute='id') | select('in', holdfast_ports) | map('extract', holdfast_ports)
           | product([0, 1]) | map('sum') | list }}
    busy: "{{ new_ports | intersect(holdfast_found.ports) }}"
    clocks: "{{ holdfast_hosts | map('extract', hostvars, ['holdfast_clock', 'stdout']) | map('int') | sort }}"
    skew: "{{ holdfast_clock.stdout | int - clocks[clocks | length // 2] }}"
    architecture: "{{ {'x86_64': 'amd64', 'aarch64': 'arm64'}[ansible_facts.architecture] | default(ansible_facts.architecture) }}"
    is_replaced: "{{ holdfast_action | default('') == 'replace_host' and holdfast_replace | default('') == inventory_hostname }}"
    holdfast_checks:
      - ["{{ holdfast_found.systemd >= 247 }}", "systemd 247 or later is required (got {{ holdfast_found.systemd }})."]
      - - "{{ holdfast_layout.postgresql_version | string | length > 0 }}"
        - "Set holdfast_postgresql_version, because there is no default for {{ ansible_facts.distribution_release }}."
      - - "{{ not holdfast_found.postgresql_versions or holdfast_layout.postgresql_version | int in holdfast_found.postgresql_versions }}"
        - "APT offers only PostgreSQL {{ holdfast_found.postgresql_versions }}. Change holdfast_postgresql_version, or add a source and update."
      - ["{{ holdfast_files | select('search', '_' ~ architecture ~ '.deb$') | length == 1 }}", "The release was not built for {{ architecture }}."]
      - - "{{ holdfast_host.id is match('[a-z]([a-z0-9-]{0,28}[a-z0-9])?$') }}"
        - "The host's name must start with a lowercase DNS label of at most 30 characters. Put an address in ansible_host."
      - ["{{ holdfast_host.interface | length > 0 }}", "holdfast_host_address must be an IPv4 address of this host (got '{{ holdfast_host.address }}')."]
      - ["{{ not holdfast_found.address_is_routed }}", "{{ holdfast_address }} must be in the host's subnet, that of {{ holdfast_host.address }}."]
      - - "{{ holdfast_layout.hosts | length > 0 or holdfast_found.etcd_address in ['', holdfast_host.address] }}"
        - >-
          A failed first run started etcd with the address {{ holdfast_found.etcd_address }}. To change it, stop etcd and
          delete /var/lib/etcd/holdfast on every host.
      - - "{{ skew | int | abs <= 5 + now().timestamp() - holdfast_clock_start | float }}"
        - "The clock differs from the other hosts' by {{ skew }} s. Synchronize the clocks, for example with chrony."
      - - "{{ (holdfast_clock.stdout | int - now().timestamp()) | abs < 300 }}"
        - "The clock differs by more than five minutes from that of the machine that runs Ansible, which dates the certificates."
      - ["{{ busy | length == 0 }}", "Other programs listen on the ports {{ busy }}. Stop them, or choose another port for the database."]
      - - "{{ not new_clusters or holdfast_found.free_space >= holdfast_min_free_space }}"
        - "{{ holdfast_data_directory }} has {{ holdfast_found.free_space }} GiB free, less than holdfast_min_free_space."
      - - "{{ 'directory' not in holdfast_backup_repository or holdfast_found.repository_is_mounted }}"
        - "Mount the same storage at {{ holdfast_backup_repository.directory | default('') }} on every host."
      - - "{{ not is_new or holdfast_found.foreign_files | length == 0 }}"
        - "The files {{ holdfast_found.foreign_files }} belong to an installation that this playbook did not create."
      - - "{{ is_new or holdfast_found.authority == authority }}"
        - "The host was installed with other secrets than those in {{ holdfast_secrets }}. Restore that directory from your backup."
      - - "{{ not is_new or inventory_hostname not in holdfast_layout.hosts or is_replaced }}"
        - "The host is empty. If the former one is lost for good, run holdfast.hosts.replace_host -e holdfast_replace={{ inventory_hostname }}."
      - - "{{ is_new or is_replaced or holdfast_layout.hosts[inventory_hostname] | default(holdfast_host.address) == holdfast_host.address }}"
        - "The host's address must stay {{ holdfast_layout.hosts[inventory_hostname] | default('') }}."
      - ["{{ installed in ['', wanted] or holdfast_is_upgrade }}", "Version {{ installed }} is installed. Run holdfast.hosts.upgrade to get {{ wanted }}."]
      - - "{{ not installed or (installed.split('.')[0] == wanted.split('.')[0] and (installed.split('.')[1] | int - wanted.split('.')[1] | int) | abs <= 1) }}"
        - "Change by one minor version at a time (got {{ installed }} to {{ wanted }})."
  ansible.builtin.assert: {that: holdfast_problems | length == 0, fail_msg: "{{ holdfast_problems }}", quiet: true}
