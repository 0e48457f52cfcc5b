# Installs the version in holdfast_packages, which can also be the previous one.
- name: Upgrade Holdfast
  ansible.builtin.import_playbook: install.yml
  vars:
    holdfast_action: upgrade
