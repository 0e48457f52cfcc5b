# The scripts keep what exists. The tasks that copy their files to the hosts report the changes.
- name: Generate the tokens and passwords
  ansible.builtin.script:
    cmd: generate-secrets --cluster {{ holdfast_clusters | map(attribute='id') | join(' --cluster ') }} {{ holdfast_secrets | quote }}
  changed_when: false

- name: Generate the passwords of applications and the keys of backups
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.password', '/dev/null', chars=['ascii_letters', 'digits'], length=40) }}"
    dest: "{{ holdfast_secrets }}/clusters/{{ item.0 }}/{{ item.1 }}"
    mode: "0600"
    force: false
  loop: "{{ holdfast_databases | product(['password', 'backup-key']) }}"

- name: Find the certificates to rotate
  ansible.builtin.find: {paths: "{{ holdfast_secrets }}", patterns: tls.crt, recurse: true}
  register: holdfast_rotated
  when: holdfast_action | default('') == 'rotate_certificates'

- name: Discard the certificates to rotate
  ansible.builtin.file: {path: "{{ item }}", state: absent}
  loop: "{{ holdfast_rotated.files | default([]) | map(attribute='path') }}"

- name: Generate the certificates
  ansible.builtin.script:
    cmd: >-
      generate-certificate {{ (holdfast_secrets ~ '/' ~ item.authority) | quote }} {{ (holdfast_secrets ~ '/' ~ item.directory) | quote }}
      {{ item.name }} {{ item.hosts | join(' ') }}
  changed_when: false
  loop: "{{ lookup('ansible.builtin.template', 'certificates.j2') | from_yaml }}"
  loop_control: {label: "{{ item.directory }}"}
