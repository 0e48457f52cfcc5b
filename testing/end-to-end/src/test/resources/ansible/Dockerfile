# A fresh Debian host with systemd and Python, and without Java or PostgreSQL.
FROM debian:12
ARG PACKAGES="systemd dbus python3-apt iproute2 procps"
RUN dpkg -s $PACKAGES >/dev/null 2>&1 || { apt-get update && apt-get install -y --no-install-recommends $PACKAGES; }
# The stand-in for the base image has these.
RUN dpkg --purge --force-depends postgresql-15 postgresql-common pgbackrest >/dev/null 2>&1; userdel postgres; \
    rm -rf /opt/java /etc/postgresql* /var/lib/postgresql /var/log/postgresql /usr/sbin/policy-rc.d; mkdir -p /var/lib/apt/lists/partial
# No unit may change the kernel or the consoles that the containers share with the machine.
RUN rm -r /lib/systemd/system/sysinit.target.wants /lib/systemd/system/multi-user.target.wants/getty.target \
      /etc/systemd/system/*.wants && \
    mkdir /lib/systemd/system/sysinit.target.wants && \
    ln -s ../systemd-journald.service ../systemd-tmpfiles-setup.service /lib/systemd/system/sysinit.target.wants
ENV container=docker
CMD [ ! -e /apt/Packages ] || echo 'deb [trusted=yes] file:/apt ./' >/etc/apt/sources.list; \
    findmnt -lno TARGET -t cgroup,cgroup2 | xargs -n 1 mount -o remount,bind,rw && mount --make-rshared / && \
    mount --bind /proc/sys/net /proc/sys/net && mount -o remount,bind,rw /proc/sys/net && exec /lib/systemd/systemd
