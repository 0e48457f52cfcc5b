# A host for PackagesIT: Debian with systemd and PostgreSQL. Its Java runs only the sample web server.
FROM debian:12
ARG PACKAGES="systemd postgresql-15 pgbackrest curl openssl procps ca-certificates p11-kit"
RUN dpkg -s $PACKAGES >/dev/null 2>&1 || { apt-get update && apt-get install -y --no-install-recommends $PACKAGES; }
RUN rm -rf /etc/postgresql/15 /var/lib/postgresql /usr/sbin/policy-rc.d && \
    install -d -o postgres -g postgres /var/lib/postgresql /mnt/backups && pg_createcluster 15 main
COPY --from=eclipse-temurin:25-jre /opt/java /opt/java
# No unit may change the kernel or the consoles that the containers share with the machine.
RUN rm -r /lib/systemd/system/sysinit.target.wants /lib/systemd/system/multi-user.target.wants/getty.target \
      /etc/systemd/system/*.wants && \
    mkdir /lib/systemd/system/sysinit.target.wants && \
    ln -s ../systemd-journald.service ../systemd-tmpfiles-setup.service /lib/systemd/system/sysinit.target.wants && \
    systemctl enable postgresql
# All hosts share the machine's cores, on which the optimizing compilers of the gateways would run for minutes.
RUN echo 'DefaultEnvironment=JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1' >>/etc/systemd/system.conf
ENV container=docker
CMD findmnt -lno TARGET -t cgroup,cgroup2 | xargs -n 1 mount -o remount,bind,rw && mount --make-rshared / && \
    exec /lib/systemd/systemd
