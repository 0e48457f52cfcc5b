- name: Create the configuration directory
  ansible.builtin.file: {path: /etc/holdfast, state: directory, mode: "0755"}

# By this file, later runs recognize a host of this installation, so it is placed first.
- name: Place the authorities
  ansible.builtin.copy: {src: "{{ holdfast_secrets }}/{{ item }}authority/ca.crt", dest: "/etc/holdfast/{{ item }}ca.crt", mode: "0644"}
  loop: ["", etcd-]

- name: Finish an interrupted installation of packages
  ansible.builtin.command: dpkg --configure --pending
  environment: {DEBIAN_FRONTEND: noninteractive}
  changed_when: true
  when: holdfast_found.has_unconfigured_packages

- name: Install PostgreSQL and the other programs
  when: holdfast_system_packages | reject('in', ansible_facts.packages) | length > 0
  block:
    - name: Create the directory for the settings of new PostgreSQL clusters
      ansible.builtin.file: {path: /etc/postgresql-common/createcluster.d, state: directory, mode: "0755"}

    - name: Keep the package from creating a PostgreSQL cluster
      ansible.builtin.copy: {content: "create_main_cluster = false\n", dest: /etc/postgresql-common/createcluster.d/holdfast.conf, mode: "0644"}

    # A shared backup directory needs the same owner on all hosts.
    - name: Create the group postgres
      ansible.builtin.group: {name: postgres, gid: 5432, system: true}
      when: "'postgresql-common' not in ansible_facts.packages"

    - name: Create the user postgres
      ansible.builtin.user:
        {name: postgres, uid: 5432, group: postgres, system: true, home: /var/lib/postgresql, create_home: false, shell: /bin/bash}
      when: "'postgresql-common' not in ansible_facts.packages"

    - name: Install the packages without starting them
      ansible.builtin.apt: {name: "{{ holdfast_system_packages }}", update_cache: true, install_recommends: false, policy_rc_d: 101}

- name: Install Holdfast, which restarts nothing
  vars:
    files: >-
      {{ holdfast_files | select('search', '/holdfast-runtime-[^/]*$') | list
         + holdfast_files | select('search', '/holdfast-(' ~ holdfast_own_packages | join('|') ~ ')_[^/]*$') | list }}
    present: >-
      {{ ansible_facts.packages | select('match', 'holdfast-') | map('extract', ansible_facts.packages, 0) }}
    present_prefixes: "{{ present | map(attribute='name') | zip(present | map(attribute='version') | map('replace', '~', '-')) | map('join', '_') }}"
    # Development builds differ although their versions are the same.
    missing: >-
      {{ files if holdfast_is_upgrade and 'SNAPSHOT' in files | first | basename
         else files | reject('search', '/(' ~ present_prefixes | map('regex_escape') | join('|') ~ ')_[^/]*$') }}
  when: missing | length > 0
  block:
    # A rollback must not depend on the version that it replaces.
    - name: Export a control-plane snapshot before the upgrade
      ansible.builtin.systemd_service: {name: holdfast-store-backup.service, state: started}
      when:
        - holdfast_is_upgrade and missing | length == files | length and holdfast_installed_version | length > 0
        - holdfast_installed_version is version(holdfast_wanted_version, '<=', version_type='semver')

    - name: Copy the packages
      ansible.builtin.copy: {src: "{{ item }}", dest: /var/cache/holdfast/, mode: "0644"}
      loop: "{{ missing }}"

    # The module apt cannot reinstall a file.
    - name: Install the packages  # noqa: command-instead-of-module
      ansible.builtin.command: >-
        apt-get install --yes --reinstall --allow-downgrades --no-install-recommends --option DPkg::Lock::Timeout=300
        {{ ['/var/cache/holdfast'] | product(missing | map('basename')) | map('join', '/') | join(' ') }}
      environment: {DEBIAN_FRONTEND: noninteractive}
      changed_when: true

    - name: Delete the copies
      ansible.builtin.file: {path: /var/cache/holdfast, state: absent}
