#!/usr/bin/env bash
# What kafka-k8s:generate costs: whole Maven commands on a copy of a sample, in pairs A B A B…
# Usage: tools/bench-commands.sh [pairs, default 10] [manifests, the default, chart, jkube, jkube-chart, jkube-unchanged or cdk8s]
#   manifests: A  mvn process-classes       compiles the description
#              B  mvn kafka-k8s:generate    compiles the same and writes the manifests only
#   chart:     A  mvn kafka-k8s:generate    compiles, and writes the manifests only
#              B  mvn kafka-k8s:generate    the same, and writes the chart
#   jkube:     A  mvn k8s:resource          Eclipse JKube reads, merges and validates the same objects, which it gets as YAML
#              B  mvn kafka-k8s:generate-no-fork   makes them from the compiled description
#   jkube-chart: the same with charts; that of JKube has no values
#   jkube-unchanged: the same, but B finds the chart of an unchanged description in its output folder
#   cdk8s:     A  cdk8s synth               the same objects, which are literals of a program in JavaScript; needs Node.js
#              B  as for jkube
# MAVEN_OPTS holds for both. The sample is outside of this repository then, so .mvn/jvm.config does not.
set -euo pipefail

pairs=${1:-10}
what=${2:-manifests}
root=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $what in jkube* | cdk8s) name=kraft-production cluster=payments ;; *) name=zookeeper-production cluster=orders ;; esac
cp -R "$root/samples/$name" "$work/sample"
rm -rf "$work/sample/.mvn"
export LC_ALL=C # awk and time agree on the decimal point

# run NAME PROJECT DELETED FILE COMMAND…: without what it made before; FILE proves that it made it again.
run() {
    local name=$1 project=$work/$2 deleted=$3 file=$4 TIMEFORMAT='%R %U %S'
    shift 4
    rm -rf "${project:?}/$deleted"
    if ! { time (cd "$project" && "$@" > "$work/log" 2>&1); } 2> "$work/time" || [ ! -e "$project/$file" ]; then
        cat "$work/log" >&2
        echo "$* failed. Is this project installed? mvn -Dlean install" >&2
        exit 1
    fi
    awk '{ print $2 + $3, $1 }' "$work/time" >> "$work/$name"
}
maven=(mvn -o -q)

# same FOLDER: fails unless the other tool made the same objects there.
same() {
    mvn -o -q -f "$root/pom.xml" -pl generator-core dependency:build-classpath -Dmdep.outputFile="$work/classpath" > /dev/null
    java -cp "$root/generator-core/target/classes:$(cat "$work/classpath")" "$root/tools/SameObjects.java" \
        "$work/sample/target/kafka-k8s/$cluster/manifests" "$1"
}

# The same objects as fragments of JKube, whose profile "explicit" adds nothing to them.
jkube() {
    mkdir -p "$work/jkube/src/main/jkube"
    mvn -o -q -f "$work/sample/pom.xml" kafka-k8s:generate
    for file in "$work/sample/target/kafka-k8s/$cluster/manifests"/[0-9]*.yaml; do
        local object=${file##*/}
        object=${object#*-}
        object=${object%.yaml}
        cp "$file" "$work/jkube/src/main/jkube/${object#*-}-${object%%-*}.yml"
    done
    cat > "$work/jkube/pom.xml" << 'POM'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>payments</artifactId>
  <version>1.0.0</version>
  <properties>
    <jkube.profile>explicit</jkube.profile>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.eclipse.jkube</groupId>
        <artifactId>kubernetes-maven-plugin</artifactId>
        <version>1.18.1</version>
      </plugin>
    </plugins>
  </build>
</project>
POM
    # Once online: the plugin is not among the dependencies of this project.
    mvn -q -f "$work/jkube/pom.xml" k8s:resource k8s:helm > "$work/log" 2>&1 || { cat "$work/log" >&2; exit 1; }
    same "$work/jkube/target/classes/META-INF/jkube/kubernetes"
}

cdk8s() {
    mkdir "$work/cdk8s"
    mvn -o -q -f "$work/sample/pom.xml" kafka-k8s:generate
    (
        cd "$work/cdk8s"
        printf 'language: typescript\napp: node main.js\n' > cdk8s.yaml
        echo '{ "private": true }' > package.json
        npm install --silent --no-audit --no-fund cdk8s@2.70.106 cdk8s-cli@2.207.60 constructs@10
        node - "$work/sample/target/kafka-k8s/$cluster/manifests" > main.js << 'JS'
const fs = require('fs');
const folder = process.argv[2];
const files = fs.readdirSync(folder).filter(file => /^[0-9].*[.]yaml$/.test(file));
const objects = files.map(file => require('yaml').parse(fs.readFileSync(`${folder}/${file}`, 'utf8')));
console.log(`const { ApiObject, App, Chart } = require('cdk8s');
const app = new App();
const chart = new Chart(app, 'payments');
${JSON.stringify(objects, null, 2)}.forEach((object, i) => new ApiObject(chart, 'object' + i, object));
app.synth();`);
JS
    )
    a && same "$work/cdk8s/dist"
}

made=target/kafka-k8s/$cluster
case $what in
    manifests)
        a() { run A sample target target/classes/com/example/kafka/OrdersKafka.class "${maven[@]}" process-classes; }
        b() { run B sample target "$made/manifests/inventory.sha256" "${maven[@]}" kafka-k8s:generate -Dkafka-k8s.chart=false; }
        ;;
    chart)
        a() { run A sample target "$made/manifests/inventory.sha256" "${maven[@]}" kafka-k8s:generate -Dkafka-k8s.chart=false; }
        b() { run B sample target "$made/chart/inventory.sha256" "${maven[@]}" kafka-k8s:generate; }
        ;;
    jkube)
        jkube
        a() { run A jkube target target/classes/META-INF/jkube/kubernetes.yml "${maven[@]}" k8s:resource; }
        b() { run B sample "$made" "$made/manifests/inventory.sha256" "${maven[@]}" kafka-k8s:generate-no-fork -Dkafka-k8s.chart=false; }
        ;;
    jkube-chart)
        jkube
        a() { run A jkube target target/jkube/helm "${maven[@]}" k8s:resource k8s:helm; }
        b() { run B sample "$made" "$made/chart/inventory.sha256" "${maven[@]}" kafka-k8s:generate-no-fork; }
        ;;
    jkube-unchanged)
        jkube
        a() { run A jkube target target/jkube/helm "${maven[@]}" k8s:resource k8s:helm; }
        b() { run B sample "$made/manifests" "$made/manifests/inventory.sha256" "${maven[@]}" kafka-k8s:generate-no-fork; }
        ;;
    cdk8s)
        a() { run A cdk8s dist dist/payments.k8s.yaml env CDK8S_CHECK_UPGRADE=false node_modules/.bin/cdk8s synth; }
        b() { run B sample "$made" "$made/manifests/inventory.sha256" "${maven[@]}" kafka-k8s:generate-no-fork -Dkafka-k8s.chart=false; }
        cdk8s
        ;;
    *)
        echo "the second argument is manifests, chart, jkube, jkube-chart, jkube-unchanged or cdk8s, not $what" >&2
        exit 1
        ;;
esac

# column NAME COLUMN: median, minimum and maximum
column() {
    sort -n -k "$2,$2" "$work/$1" | awk -v c="$2" '{ v[NR] = $c }
        END { m = int((NR + 1) / 2); printf "%.3f %.3f %.3f", (v[m] + v[NR + 1 - m]) / 2, v[1], v[NR] }'
}
compare() {
    local a b
    a=$(column A "$2") b=$(column B "$2")
    echo "$1 $a $b" | awk '{ printf "%-22s A %.2f s (%.2f–%.2f)   B %.2f s (%.2f–%.2f)   B/A %.3f\n", $1, $2, $3, $4, $5, $6, $7, $5 / $2 }'
}

# Files and plugins into the caches.
a && b
rm "$work/A" "$work/B"
for ((i = 0; i < pairs; i++)); do
    a && b
done
echo "$pairs pairs, MAVEN_OPTS=\"${MAVEN_OPTS:-}\": median (minimum–maximum)"
compare "CPU,user+sys" 1
compare "wall" 2
paste -d ' ' "$work/A" "$work/B" | awk '{ print $3 / $1, $4 / $2 }' > "$work/ratios"
echo "$(column ratios 1) $(column ratios 2)" | awk '{ printf "ratio within pairs     CPU %.3f (%.3f–%.3f)   wall %.3f (%.3f–%.3f)\n", $1, $2, $3, $4, $5, $6 }'
