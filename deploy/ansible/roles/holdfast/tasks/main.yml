- name: Check the inventory and the hosts, without changing anything
  ansible.builtin.import_tasks: preflight.yml

- name: Generate the secrets
  ansible.builtin.import_tasks: secrets.yml
  delegate_to: localhost
  become: false
  run_once: true

- name: Install the packages
  ansible.builtin.import_tasks: packages.yml

- name: Record what later runs must keep
  ansible.builtin.copy: {content: "{{ holdfast_layout | to_nice_json }}", dest: "{{ holdfast_secrets }}/layout.json", mode: "0600", force: false}
  delegate_to: localhost
  become: false
  run_once: true

- name: Place the files
  ansible.builtin.import_tasks: files.yml

- name: Run etcd
  ansible.builtin.import_tasks: etcd.yml
  when: holdfast_has_store

- name: Start the units
  ansible.builtin.systemd_service: {name: "{{ item }}", state: started, enabled: true}
  loop: "{{ holdfast_units | map(attribute='name') + ['holdfast-store-backup.timer'] }}"

- name: Run keepalived
  ansible.builtin.import_tasks: keepalived.yml
  when: holdfast_address | length > 0

- name: Give up a former floating address
  ansible.builtin.systemd_service: {name: keepalived, state: stopped, enabled: false}
  when: holdfast_address | length == 0 and '/etc/holdfast/check-network' in holdfast_present
