#!/usr/bin/env bash
# dnsjava 3.6.4 and 3.7.1.
#
# Expected: rdataToString() quotes every string of a TXT record, as dig and version 3.6.4 do.
# Observed: version 3.7.1 quotes only the strings that need it. Both forms are valid in a zone file, but code that
# compares the text, or that splits it at the quotes, takes several strings for one.
#   3.6.4: "epoch=1" "name=db.example.org." "two words"
#   3.7.1: epoch=1 name=db.example.org. "two words"
#
# Needs JDK 17 or later and mvn. Fails if the behavior changes.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

fetch() { mvn -B -q dependency:copy "-Dartifact=$1" "-DoutputDirectory=$2" >&2; }

cat >Txt.java <<'END'
import java.util.List;
import org.xbill.DNS.*;

public class Txt {
    public static void main(String[] args) {
        List<String> strings = List.of("epoch=1", "name=db.example.org.", "two words");
        System.out.println(args[0] + ": " + new TXTRecord(Name.root, DClass.IN, 5, strings).rdataToString());
    }
}
END

fetch org.slf4j:slf4j-api:1.7.36 logging
fetch org.slf4j:slf4j-nop:1.7.36 logging
for version in 3.6.4 3.7.1; do
  fetch "dnsjava:dnsjava:$version" "$version"
  java -cp "$version/*:logging/*" Txt.java "$version"
done | tee observed

diff - observed <<'END'
3.6.4: "epoch=1" "name=db.example.org." "two words"
3.7.1: epoch=1 name=db.example.org. "two words"
END
