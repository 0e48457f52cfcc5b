# holdfast_awaited lists pairs of a unit and a host. curl repeats the request at less cost than Ansible would.
- name: Wait for readiness  # noqa: command-instead-of-module
  ansible.builtin.command: >-
    curl --fail --silent --show-error --max-time 5 --retry {{ holdfast_attempts }} --retry-delay 2 --retry-all-errors
    --cacert /etc/holdfast/ca.crt https://{{ hostvars[item.1].holdfast_host.address }}:{{ item.0.port }}{{ item.0.probe }}
  changed_when: false
  loop: "{{ holdfast_awaited }}"
  loop_control: {label: "{{ item.0.name }} on {{ item.1 }}"}
