- name: Create the users
  ansible.builtin.user: {name: "{{ item }}", system: true, create_home: false, home: /nonexistent, shell: /usr/sbin/nologin}
  loop: [holdfast-control-plane, holdfast-gateway, holdfast-store]

# One request for all files makes a repeated run several times faster.
- name: Read the state of the files
  ansible.builtin.find:
    paths: [/etc/holdfast, /etc/systemd/system, /etc/profile.d]
    recurse: true
    file_type: any
    get_checksum: true
  register: holdfast_listing

- name: Index the files by their paths
  ansible.builtin.set_fact:
    holdfast_present: "{{ dict(holdfast_listing.files | map(attribute='path') | zip(holdfast_listing.files)) }}"

- name: Create the directories
  vars:
    owner: "{{ item.owner | default('root') }}"
    group: "{{ item.group | default(owner) }}"
    present: "{{ holdfast_present[item.path] | default({}) }}"
  ansible.builtin.file: {path: "{{ item.path }}", state: directory, owner: "{{ owner }}", group: "{{ group }}", mode: "{{ item.mode }}"}
  when: not present or [present.pw_name, present.gr_name, present.mode] != [owner, group, item.mode]
  loop: "{{ lookup('ansible.builtin.template', 'directories.j2') | from_yaml }}"
  loop_control: {label: "{{ item.path }}"}

- name: Let PostgreSQL write to the backup directory, if that is empty
  vars:
    directory: "{{ holdfast_backup_repository.directory | quote }}"
  ansible.builtin.shell: |
    runuser -u postgres -- test -w {{ directory }} && exit
    [ -z "$(ls -A {{ directory }})" ] && chown postgres: {{ directory }} && echo changed && exit
    echo "The user postgres, with the ID $(id -u postgres), must be able to write to" {{ directory }} >&2
    exit 1
  register: holdfast_repository
  changed_when: holdfast_repository.stdout == 'changed'
  when: "'directory' in holdfast_backup_repository"

- name: Place the secrets, certificates and unit settings
  vars:
    content: "{{ item.content | default(query('ansible.builtin.file', *item.sources | default([])) | join('\n')) }}"
    group: "{{ item.group | default('root') }}"
    mode: "{{ item.mode | default('0640') }}"
    present: "{{ holdfast_present[item.path] | default({}) }}"
  ansible.builtin.copy: {content: "{{ content }}", dest: "{{ item.path }}", group: "{{ group }}", mode: "{{ mode }}"}
  when: not present or [present.checksum, present.gr_name, present.mode] != [content | hash('sha1'), group, mode]
  diff: false
  loop: "{{ lookup('ansible.builtin.template', 'files.j2') | from_yaml }}"
  loop_control: {label: "{{ item.path }}"}

- name: Configure the control plane and the gateway
  ansible.builtin.template: {src: "{{ item.file }}.j2", dest: "/etc/holdfast/{{ item.file }}", group: "{{ item.group }}", mode: "0640"}
  diff: false
  loop:
    - {file: services.yaml, group: holdfast-control-plane}
    - {file: gateway.yaml, group: holdfast-gateway}
    - {file: declarations.yaml, group: root}
  loop_control: {label: "{{ item.file }}"}

- name: Configure the agents
  ansible.builtin.template: {src: node-agent.yaml.j2, dest: "/etc/holdfast/clusters/{{ item.id }}/node-agent.yaml", group: "{{ item.user }}", mode: "0640"}
  diff: false
  loop: "{{ holdfast_local_clusters }}"
  loop_control: {label: "{{ item.id }}"}

- name: Schedule control-plane snapshots
  ansible.builtin.copy: {src: "holdfast-store-backup.{{ item }}", dest: /etc/systemd/system/, mode: "0644"}
  loop: [service, timer]

- name: Load the units
  ansible.builtin.systemd_service: {daemon_reload: true}
