- name: Wait until etcd has this host as a working member
  ansible.builtin.command: etcdctl endpoint health
  environment: "{{ holdfast_etcdctl_environment | combine({'ETCDCTL_ENDPOINTS': 'https://' ~ holdfast_host.address ~ ':2379'}) }}"
  register: holdfast_etcd_health
  until: holdfast_etcd_health.rc == 0
  retries: 30
  changed_when: false
  when: holdfast_has_store

- name: Wait for the control plane and the gateway
  ansible.builtin.import_tasks: await.yml
  vars:
    holdfast_awaited: "{{ holdfast_units | rejectattr('switchover', 'defined') | product([inventory_hostname]) }}"

- name: Check that the network delivers packets for the floating address
  ansible.builtin.wait_for:
    host: "{{ holdfast_address }}"
    port: 9000
    timeout: 60
    msg: The host cannot reach holdfast_address. If the network does not let hosts move an address, use holdfast_dns.
  when: holdfast_address | length > 0

# The exit code 6 reports that the API was unreachable or failed, as it may on a host that is busy with new databases.
- name: Apply the declarations, and wait for the first backups
  ansible.builtin.command: >-
    holdfast apply --filename /etc/holdfast/declarations.yaml --owner ansible --wait --timeout {{ holdfast_apply_timeout }}
    --allow-removals={{ holdfast_confirm_removals | default('') | quote }}
  environment: "{{ holdfast_cli_environment }}"
  run_once: true
  register: holdfast_applied
  until: holdfast_applied.rc != 6
  delay: 10
  changed_when: holdfast_applied.stdout is search(' (created|configured)')

- name: Wait until every node is the primary or streams from it
  ansible.builtin.import_tasks: await.yml
  vars:
    holdfast_awaited: "{{ holdfast_units | selectattr('switchover', 'defined') | product([inventory_hostname]) }}"

- name: Finish the installation
  run_once: true
  environment: "{{ holdfast_cli_environment }}"
  block:
    # The module uri would write its headers to the host's log.
    - name: Wait until the DNS server has the gateways' addresses  # noqa: risky-shell-pipe command-instead-of-module
      ansible.builtin.shell: >-
        sed 's/^/Authorization: Bearer /' "$HOLDFAST_TOKEN_FILE" |
        curl --silent --show-error --cacert "$HOLDFAST_CA_CERT" --header @- "$HOLDFAST_SERVER/api/v1/clusters/gateways/publication"
      register: holdfast_publication
      until: holdfast_publication.rc == 0 and (holdfast_publication.stdout | from_json).providers[0].state | default('') == 'IN_EFFECT'
      changed_when: false
      retries: 30
      delay: 2
      when: holdfast_dns | length > 0

    - name: Restore the first backup of each new database into a scratch server
      ansible.builtin.command: holdfast verify {{ item }} --wait
      register: holdfast_verified
      until: holdfast_verified.rc != 6
      delay: 10
      changed_when: true
      loop: "{{ holdfast_databases | reject('in', holdfast_layout.ports) }}"

    - name: Record the hosts and databases
      vars:
        addresses: "{{ dict(holdfast_hosts | zip(holdfast_addresses)) }}"
      ansible.builtin.copy:
        content: "{{ holdfast_layout | combine({'hosts': addresses, 'ports': holdfast_ports}) | to_nice_json }}"
        dest: "{{ holdfast_secrets }}/layout.json"
        mode: "0600"
      delegate_to: localhost
      become: false

    # The exit code 7 reports a risk, which may concern a cluster that this playbook does not manage.
    - name: List the risks
      ansible.builtin.command: holdfast doctor
      register: holdfast_doctor
      changed_when: false
      failed_when: holdfast_doctor.rc not in [0, 7]

    - name: Show how to connect
      ansible.builtin.debug:
        msg: "{{ lookup('ansible.builtin.template', 'summary.j2').splitlines() + holdfast_doctor.stdout_lines }}"
