# A unit that serves nothing is restarted without waiting, so that a run can correct a setting that affects all hosts.
- name: Check the readiness of {{ holdfast_unit.name }}  # noqa: command-instead-of-module
  ansible.builtin.command: >-
    curl --fail --silent --max-time 5 --retry 5 --retry-delay 2 --retry-all-errors --cacert /etc/holdfast/ca.crt
    https://{{ holdfast_host.address }}:{{ holdfast_unit.port }}{{ holdfast_unit.probe }}
  register: holdfast_serving
  changed_when: false
  failed_when: false

# The nodes of a host that is new, or has a new address, are not declared yet. Its other units are needed for the quorums.
- name: Wait until the other hosts can take over
  ansible.builtin.import_tasks: await.yml
  vars:
    known: "{{ holdfast_hosts | zip(holdfast_addresses) | map('join', ' ') | intersect(holdfast_layout.hosts.items() | map('join', ' ')) }}"
    able: "{{ known | map('split') | map('first') if holdfast_unit.switchover is defined else holdfast_hosts }}"
    others: "{{ holdfast_unit.hosts | intersect(able) | reject('eq', inventory_hostname) }}"
    holdfast_awaited: "{{ [holdfast_unit] | product(others) }}"
  when: holdfast_serving.rc == 0

- name: Move the primary away from this host
  ansible.builtin.command:
    argv: "{{ ['holdfast', 'switchover'] + holdfast_unit.switchover + ['--wait', '--reason', 'Restart of the agent'] }}"
  environment: "{{ holdfast_cli_environment }}"
  register: holdfast_switchover
  until: holdfast_switchover.rc == 0
  retries: 10
  delay: 5
  changed_when: "'nothing to do' not in holdfast_switchover.stderr"
  when: holdfast_serving.rc == 0 and holdfast_unit.switchover is defined

- name: Restart {{ holdfast_unit.name }}
  ansible.builtin.systemd_service: {name: "{{ holdfast_unit.name }}", state: restarted}

- name: Wait until it is ready again
  ansible.builtin.import_tasks: await.yml
  vars:
    holdfast_awaited: "{{ [[holdfast_unit, inventory_hostname]] }}"
  when: holdfast_serving.rc == 0
