- name: Place the scripts of keepalived
  ansible.builtin.template: {src: "{{ item }}.j2", dest: "/etc/holdfast/{{ item }}", mode: "0755"}
  loop: [check-network, forward-to-gateway]

- name: Configure keepalived
  ansible.builtin.template: {src: keepalived.conf.j2, dest: /etc/keepalived/keepalived.conf, mode: "0644"}
  register: holdfast_keepalived

# A reload keeps the address where it is. It is repeated in every run, in case an earlier one ended before it.
- name: Start or reload keepalived
  ansible.builtin.systemd_service: {name: keepalived, state: reloaded, enabled: true}
  changed_when: holdfast_keepalived is changed
