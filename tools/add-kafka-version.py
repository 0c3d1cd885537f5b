#!/usr/bin/env python3
"""tools/add-kafka-version.py 4.5.0 adds a version of Kafka, and prints what is left to decide."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MODEL = ROOT / "description/src/main/java/io/github/kafkak8s/model/KafkaVersion.java"
POM = ROOT / "kafka-tests/pom.xml"
PAGE = ROOT / "docs/tests.md"
TABLES = ROOT / "generator-core/src/main/resources/io/github/kafkak8s/config/versions"


def edit(file, pattern, replacement):
    text, count = re.subn(pattern, lambda _: replacement, file.read_text(), count=1, flags=re.DOTALL)
    if not count:
        sys.exit(f"{file}: nothing matches {pattern}")
    file.write_text(text)


def add(version):
    """Returns the newest version of each line."""
    known = re.findall(r"KafkaVersion V(\d+)_(\d+)_(\d+) =", MODEL.read_text())
    versions = sorted({tuple(map(int, numbers)) for numbers in [*known, version.split(".")]})
    newest = {f"{major}.{minor}": (major, minor, patch) for major, minor, patch in versions}
    constants = (f"    public static final KafkaVersion V{a}_{b}_{c} = new KafkaVersion({a}, {b}, {c});\n" for a, b, c in versions)
    edit(MODEL, r"(    public static final KafkaVersion V[^\n]*\n)+", "".join(constants))
    edit(MODEL, r"LINES = List\.of\([^;]*;", "LINES = List.of(" + ", ".join(f'"{line}"' for line in newest) + ");")
    edit(MODEL, r"NEWEST = List\.of\([^;]*;", "NEWEST = List.of(" + ", ".join("V%d_%d_%d" % v for v in newest.values()) + ");")
    return {line: "%d.%d.%d" % v for line, v in newest.items()}


def add_execution(newest: dict[str, str]) -> None:
    """Gives each line an execution with its newest version. A new line takes over the default execution."""
    pom = POM.read_text()
    default = re.search(r"<id>default-test</id>.*?<reportNameSuffix>kafka-([\d.]+)<", pom, re.DOTALL)[1]
    last = list(newest)[-1]
    if last != default:
        blocks = re.findall(r" {14}<execution>\n.*?</execution>\n", pom, re.DOTALL)
        added = re.sub(r">kafka-[\d.]+<", f">kafka-{default}<", [block for block in blocks if "!mirror" in block][-1])
        # The execution with MirrorMaker stays last, so that a run of a single test never ends without tests.
        pom = pom.replace(f">kafka-{default}<", f">kafka-{last}<").replace(blocks[-1], added + blocks[-1])
    for line, version in newest.items():
        execution = re.search(rf"<reportNameSuffix>kafka-{re.escape(line)}<.*?</execution>", pom, re.DOTALL)[0]
        versions = r"(>(?:kafka_2\.13|connect-mirror)</artifactId>\s*<version>)[^<]*"
        pom = pom.replace(execution, re.sub(versions, rf"\g<1>{version}", execution))
    POM.write_text(pom)


def maven(*arguments):
    command = ["mvn", "-q", "-Pquick,thorough", "-am", "-pl", "kafka-tests", "-Dsurefire.failIfNoSpecifiedTests=false", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True)


def report(version, line, before):
    for kind in ("broker-config", "topic-config", "features"):
        for row in (TABLES / f"{kind}.tsv").read_text().splitlines():
            lines = row.partition("\t")[0]
            if lines.startswith(f"{line}-") or lines.endswith(f"-{before}"):
                print(f"  {kind}: {row}")
    print(f"""
Left to decide:
- Read https://kafka.apache.org/{line.replace(".", "")}/getting-started/upgrade/ for defaults, options of tools and logging.
- Add keys above that controllers do not read to ControllerConfig.
- Add what Kafka refuses, as listed below, to {TABLES.relative_to(ROOT)}/broker-checks.tsv.
- Look whether the image docker.io/apache/kafka:{version} exists. Then set KafkaVersion.OF_NEW_CLUSTERS to {version}, and
  refresh the goldens and docs/reference.
""")


def main():
    if len(sys.argv) != 2 or not re.fullmatch(r"\d+\.\d+\.\d+", sys.argv[1]):
        sys.exit(__doc__)
    version = sys.argv[1]
    newest = add(version)
    add_execution(newest)
    lines = list(newest)
    edit(PAGE, r"4\.0 to [\d.]+ \| [^|]*\|", f"4.0 to {lines[-1]} | {', '.join(newest.values())} |")
    line = version.rpartition(".")[0]
    for refresh in (["-Dtest=VersionTableTest", "-Dtables.refresh"], ["-Dtest=ApiTest,ReferenceTest", "-Dapi.refresh", "-Dreference.refresh"]):
        done = maven("test", *refresh)
        if done.returncode:
            sys.exit(done.stdout + done.stderr)
    report(version, line, lines[max(lines.index(line) - 1, 0)])
    print("\n".join(re.findall(r'^.*(?:Expecting empty but was|^ +")[^\n]*', maven("test", "-Dtest=BrokerValuesTest").stdout, re.MULTILINE)))


if __name__ == "__main__":
    main()
