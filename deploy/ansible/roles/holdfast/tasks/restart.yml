# Unlike a handler, the comparison of times still finds an outdated process after an interrupted run.
- name: Find the units whose files have changed since they started
  ansible.builtin.shell: |
    set -e
    {% for unit in holdfast_units %}
    started=$(systemctl show --timestamp=us+utc --property=ExecMainStartTimestamp --value {{ unit.name }})
    find {{ unit.inputs | join(' ') }} -type f -newerct "$started" -printf '{{ unit.name }}\n' -quit
    {% endfor %}
  register: holdfast_outdated
  changed_when: false

- name: Restart the outdated units
  ansible.builtin.include_tasks: restart-unit.yml
  loop: "{{ holdfast_units | selectattr('name', 'in', holdfast_outdated.stdout_lines) }}"
  loop_control: {loop_var: holdfast_unit, label: "{{ holdfast_unit.name }}"}
