#!/usr/bin/env bash
# jdeb 1.15 with Maven 3.9.
#
# Expected: a mapper that moves the entries of an archive to another prefix keeps their hard links intact.
# Observed: it maps the name of a hard link, but not its target. The build succeeds, and the package cannot be unpacked.
# tar --dereference creates such links from symbolic ones, such as those in the directory "legal" of a jlink image.
#   ./opt/finding/second link to tree/first
#
# Needs a JDK, mvn and dpkg. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

mkdir tree control
echo text >tree/first
ln tree/first tree/second
tar --sort=name -cf tree.tar tree
printf '%s\n' 'Package: finding' 'Version: 1' 'Architecture: all' 'Section: misc' 'Priority: optional' \
  'Maintainer: Example <example@example.org>' 'Description: example' >control/control
cat >pom.xml <<'END'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <build><plugins><plugin>
    <groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
    <configuration>
      <controlDir>${project.basedir}/control</controlDir><deb>${project.basedir}/finding.deb</deb>
      <dataSet><data>
        <type>archive</type><src>${project.basedir}/tree.tar</src>
        <mapper><type>perm</type><strip>1</strip><prefix>/opt/finding</prefix></mapper>
      </data></dataSet>
    </configuration>
  </plugin></plugins></build>
</project>
END
mkdir target
mvn -B -q org.vafer:jdeb:1.15:jdeb

dpkg-deb --contents finding.deb | grep -oE '\./opt/finding/second link to tree/first'
if dpkg-deb --extract finding.deb root 2>/dev/null; then
  echo "The package can be unpacked" >&2
  exit 1
fi
