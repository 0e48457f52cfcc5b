# Installs the empty host that holdfast_replace names in the place of a lost one.
- name: Replace a lost host
  ansible.builtin.import_playbook: install.yml
  vars:
    holdfast_action: replace_host
