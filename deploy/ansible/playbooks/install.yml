# Makes the hosts match the inventory. The other playbooks set a variable and import this one.
- name: Check the hosts, and install what is missing
  hosts: holdfast
  become: true
  any_errors_fatal: true
  gather_subset: [min, network]
  roles:
    - holdfast.hosts.holdfast

- name: Restart outdated processes, one host at a time
  hosts: holdfast
  become: true
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Restart outdated processes
      ansible.builtin.import_role: {name: holdfast.hosts.holdfast, tasks_from: restart}

- name: Declare the databases
  hosts: holdfast
  become: true
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Declare the databases
      ansible.builtin.import_role: {name: holdfast.hosts.holdfast, tasks_from: declare}
