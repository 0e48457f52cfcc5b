# Replaces every certificate and its key. The authorities are kept, and no process restarts.
- name: Rotate the certificates
  ansible.builtin.import_playbook: install.yml
  vars:
    holdfast_action: rotate_certificates
