galaxy_info:
  author: Holdfast maintainers
  description: The tasks of the playbooks in this collection
  license: See the repository
  min_ansible_version: "2.15"
  standalone: false
