- name: Create the directory of the secrets
  ansible.builtin.file: {path: "{{ item }}", state: directory, mode: "0700"}
  loop: ["{{ holdfast_secrets }}", "{{ holdfast_secrets }}/scripts"]

- name: Take the scripts from the release  # noqa: command-instead-of-module
  ansible.builtin.command: >-
    tar --extract --file {{ holdfast_cli_archives | first | quote }} --directory {{ holdfast_secrets | quote }}/scripts
    --no-same-owner --strip-components=2 --wildcards */bin/holdfast-generate-*
  changed_when: false

# The scripts keep what exists. The tasks that copy their files to the hosts report the changes.
- name: Generate the tokens and passwords
  ansible.builtin.command:
    chdir: "{{ holdfast_secrets }}"
    cmd: sh scripts/holdfast-generate-secrets --cluster {{ holdfast_clusters | map(attribute='id') | join(' --cluster ') }} .
  changed_when: false

- name: Generate the passwords of applications and the keys of backups
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.password', '/dev/null', chars=['ascii_letters', 'digits'], length=40) }}"
    dest: "{{ holdfast_secrets }}/clusters/{{ item.0 }}/{{ item.1 }}"
    mode: "0600"
    force: false
  diff: false
  loop: "{{ holdfast_databases | product(['password', 'backup-key']) }}"

- name: Find the certificates to rotate
  ansible.builtin.find: {paths: "{{ holdfast_secrets }}", patterns: tls.crt, recurse: true}
  register: holdfast_rotated
  when: holdfast_action | default('') == 'rotate_certificates'

- name: Discard the certificates to rotate
  ansible.builtin.file: {path: "{{ item }}", state: absent}
  loop: "{{ holdfast_rotated.files | default([]) | map(attribute='path') }}"

- name: Generate the certificates
  ansible.builtin.command:
    chdir: "{{ holdfast_secrets }}"
    cmd: sh scripts/holdfast-generate-certificate {{ item.authority }} {{ item.directory }} {{ item.name }} {{ item.hosts | join(' ') }}
  changed_when: false
  loop: "{{ lookup('ansible.builtin.template', 'certificates.j2') | from_yaml }}"
  loop_control: {label: "{{ item.directory }}"}
