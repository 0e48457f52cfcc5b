# A member's log exists from its first start.
- name: Look for the member's data
  ansible.builtin.stat: {path: /var/lib/etcd/holdfast/member/wal}
  register: holdfast_etcd_data

- name: Configure a new member
  when: not holdfast_etcd_data.stat.exists
  environment: "{{ holdfast_etcdctl_environment }}"
  vars:
    holdfast_etcd_joins: "{{ holdfast_etcd_cluster.rc == 0 }}"
  block:
    # Before the first run has succeeded, there may be no quorum yet, and the members form a new cluster.
    - name: Check whether the other members have a quorum
      ansible.builtin.command: etcdctl get --keys-only /holdfast
      register: holdfast_etcd_cluster
      changed_when: false
      failed_when: holdfast_etcd_cluster.rc != 0 and holdfast_layout.hosts | length > 0

    - name: List the members
      ansible.builtin.command: etcdctl member list
      register: holdfast_etcd_members
      changed_when: false
      when: holdfast_etcd_joins

    # A member that has never started has no name, so the others are recognized by their addresses.
    - name: Remove the member that this one replaces
      ansible.builtin.command: etcdctl member remove {{ item.split(',') | first }}
      register: holdfast_etcd_removal
      until: holdfast_etcd_removal.rc == 0
      retries: 10
      changed_when: true
      loop: >-
        {{ holdfast_etcd_members.stdout_lines | default([])
           | reject('search', '//(' ~ holdfast_peers | map('regex_escape') | join('|') ~ '):2380') }}

    - name: Add this member
      ansible.builtin.command: etcdctl member add {{ holdfast_host.id }} --peer-urls=https://{{ holdfast_host.address }}:2380
      register: holdfast_etcd_addition
      until: holdfast_etcd_addition.rc == 0
      retries: 10
      changed_when: true
      when: holdfast_etcd_joins

    - name: Configure etcd
      ansible.builtin.template: {src: etcd.j2, dest: /etc/default/etcd, mode: "0644"}

# The unit becomes active only with a quorum, which needs the other hosts. Without the member's data, it may be running with
# Debian's settings.
- name: Start etcd
  ansible.builtin.systemd_service:
    {name: etcd, state: "{{ 'started' if holdfast_etcd_data.stat.exists else 'restarted' }}", enabled: true, no_block: true}
