name: Run in Debian
description: Runs .ci/run in a privileged Debian 12 container, because tests create namespaces and control groups.
inputs:
  arguments:
    description: The arguments of .ci/run.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with: {distribution: temurin, java-version: 25, cache: maven}
    - uses: mamba-org/setup-micromamba@v2
      with: {init-shell: none, micromamba-binary-path: "${{ runner.temp }}/micromamba"}
    - shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
      run: |
        sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
        mkdir -p ~/.m2
        cp -rL "$JAVA_HOME" "$RUNNER_TEMP/jdk" # Its trust store can be a link into /etc.
        trap 'sudo chown -R "$USER" ~/.m2 .' EXIT
        docker run --rm --init --privileged --workdir /holdfast --env JAVA_HOME=/opt/jdk \
          --volume "$PWD:/holdfast" --volume "$HOME/.m2:/root/.m2" --volume "$RUNNER_TEMP/jdk:/opt/jdk:ro" \
          --volume "$RUNNER_TEMP/micromamba:/usr/local/bin/micromamba:ro" \
          node:26-bookworm sh -c "git config --global safe.directory /holdfast && .ci/run $ARGUMENTS"
    - if: failure()
      uses: actions/upload-artifact@v4
      with:
        name: reports ${{ inputs.arguments }}
        path: "**/target/*-reports/"
