{{- /*
What harms data or clients and is not accepted, and what Kubernetes would refuse, as a JSON array. Argument: the StatefulSets before and
after by name, each with the files of its pods, their static volumes, NetworkPolicy and Services; the brokers that a Job empties; the root.
*/}}
{{- define "[= prefix =].changes" -}}
{{- $harms := list }}
{{- $refused := list }}
{{- $release := .root.Release }}
{{- $values := include "[= prefix =].valuesPath" .root }}
[% if guard.switches() %]
{{- $anew := "To change it, install a second release and copy the topics" }}
{{- $stop := "" }}
[% endif %]
{{- $quorum := include "[= prefix =].quorum" .before | fromJson }}
{{- $next := include "[= prefix =].quorum" .after | fromJson }}
[% if guard.externalZooKeeper() %]
{{- $known := false }}
{{- range $member, $address := $next.members }}
{{- $known = or $known (hasKey $quorum.members $member) }}
{{- end }}
[% endif %]
{{- $from := include "[= prefix =].phase" .before }}
{{- $to := include "[= prefix =].phase" .after }}
{{- $step := print $from $to }}
{{- $moves := and $from $to (ne $from $to) (not (has $step (list "[= phase.ZOOKEEPER =][= phase.KRAFT =]" "[= phase.KRAFT =][= phase.ZOOKEEPER =]"))) }}
[% if guard.phases() %]
{{- if $moves }}
{{- if has $step [= stepsWithPreparation =] }}
{{- $harms = append $harms (list "coordination" $release.Name "this upgrade starts the next phase of the migration from ZooKeeper to KRaft, or reverts the migration. First complete the steps that \"mvn kafka-k8s:plan\" lists, or brokers may start without their data") }}
{{- else if not (has $step [= stepsWithoutPreparation =]) }}
{{- $harms = append $harms (list "coordination" $release.Name "this upgrade skips a phase of the migration between ZooKeeper and KRaft, so brokers would start without their data. Apply one phase at a time") }}
{{- end }}
{{- end }}
[% endif %]
{{- if and $quorum.kind (ne $quorum.kind $next.kind) }}
{{- if not $moves }}
{{- $instead := "To move from ZooKeeper to KRaft, describe a migration. For any other change, install a second release and copy the topics" }}
[% if helm.isValue("controller.enabled") %]
{{- if not (contains "ZooKeeper" $quorum.kind) }}
{{- $instead = printf "Keep %scontroller.enabled at %t. %s" $values (ne $quorum.kind "combined mode") $anew }}
{{- end }}
[% endif %]
{{- $harms = append $harms (list "coordination" $release.Name (printf "would change from %s to %s. The cluster would start without your topics. %s" $quorum.kind $next.kind $instead)) }}
{{- end }}
[% if guard.externalZooKeeper() %]
{{- else if and $quorum.kind (not $quorum.set) (not $known) }}
{{- $harms = append $harms (list "coordination" $release.Name (printf "ZooKeeper would change from %s to %s. Unless both addresses lead to the same ensemble, Kafka would no longer find your topics" (keys $quorum.members | sortAlpha | join ",") (keys $next.members | sortAlpha | join ","))) }}
[% endif %]
{{- else if and $quorum.set (eq $quorum.set $next.set) (ne (toJson $quorum.members) (toJson $next.members)) }}
{{- $harms = append $harms (include "[= prefix =].voters" (list $quorum $.root (get $.before $next.set) (get $.after $next.set) $next) | fromJsonArray) }}
{{- end }}
{{- range $name, $running := .before }}
{{- $rendered := get $.after $name }}
{{- if $rendered }}
{{- $old := include "[= prefix =].facts" $running | fromJson }}
{{- $new := include "[= prefix =].facts" $rendered | fromJson }}
{{- $both := min $old.replicas $new.replicas | int }}
{{- range list
[% for fact in comparedFacts if guard.deletesClaims() or fact.unused() != "Delete" %]
  (list "[= fact.key() =]" "[= fact.harm() =]" $[% if fact.isOfCluster() %]release.Name[% else %]name[% endif %] "[= fact.words() =]" "[= fact.unused() =]" "[= fact.effect().replaceFirst("[.]$", "") =]")
[% endfor %]
}}
{{- $from := get $old (first .) }}
{{- $to := get $new (first .) }}
{{- if eq "node-ids" (first .) }}
{{- /* Claims alone do not show their ids. */}}
{{- $from = ternary (slice $old.ids 0 $both | join ", ") "" (not (empty (or $running.files $running.set.spec.selector))) }}
{{- $to = slice $new.ids 0 $both | join ", " }}
{{- end }}
{{- $isAllowed := or (eq $from "" (index . 4) $to) (empty $to) (and (eq "[= formatKey =]" (first .)) (lt (int $from) (int $to))) }}
{{- if not $isAllowed }}
{{- $harms = append $harms (list (index . 1) (index . 2) (printf "%s would change from %s to %s. %s" (index . 3) $from $to (last .))) }}
{{- end }}
{{- end }}
{{- /* Controllers vote already while brokers still have their metadata from ZooKeeper. */}}
{{- if and $old.early (ne $old.voters $new.voters) }}
{{- $voters := include "[= prefix =].quorum" (dict $name $running) | fromJson }}
{{- $others := include "[= prefix =].quorum" (dict $name $rendered) | fromJson }}
{{- $harms = append $harms (include "[= prefix =].voters" (list $voters $.root $running $rendered $others) | fromJsonArray) }}
{{- end }}
{{- $harms = include "[= prefix =].clients" (dict "before" $running "after" $rendered "name" $name "namespace" $release.Namespace "values" $values "root" $.root) | fromJsonArray | concat $harms }}
{{- $lacks := list }}
{{- $needs := list }}
{{- if and $old.offers $new.offers (eq $quorum.kind $next.kind) }}
{{- $lacks = include "[= prefix =].missing" (list $old.uses $new.offers) | fromJsonArray }}
{{- $needs = include "[= prefix =].missing" (list $new.uses $old.offers) | fromJsonArray }}
{{- end }}
{{- if or $lacks $needs }}
[% if helm.isValue("tls.enabled") %]
{{- $stop = include "[= prefix =].otherTls" (list $old.uses $new.uses $lacks $needs $release.Name $values) }}
[% else %]
{{- $advice := "Follow the steps of TlsStep in the description, one upgrade at a time" }}
{{- if contains "Certificates of" (join " " $needs) }}
{{- $advice = "This is safe only if the same CA signs the old and the new certificates" }}
{{- else if contains "the l" (concat $lacks $needs | join " ") }}
{{- $advice = "Keep inherited(…) in the description until the cluster uses TLS" }}
{{- end }}
{{- $harms = append $harms (list "encryption" $release.Name (printf "connections between pods would change from %s to %s. Old and new pods could not connect to each other, so brokers would stop accepting records. %s" (join ", " $lacks) (join ", " $needs) $advice)) }}
[% endif %]
{{- end }}
{{- if and $old.broker (lt (int $new.replicas) (int $old.replicas)) }}
{{- $instead := "First move the replicas to the remaining brokers" }}
[% if countIsValue %]
{{- if eq "broker" (get $rendered.set.metadata.labels "app.kubernetes.io/component") }}
{{- $count := sub $old.replicas $new.replicas }}
{{- $instead = printf "First keep %sreplicaCount at %d, and set %sleavingBrokers to %d and %srebalancing to 50Mi, so that a Job moves the replicas" $values (int $old.replicas) $values $count $values }}
{{- $factor := get (include "[= prefix =].properties" $running.files | fromJson) "default.replication.factor" | default "1" | int }}
{{- $brokers := 0 }}
{{- range $.after }}
{{- $others := include "[= prefix =].facts" . | fromJson }}
{{- if $others.broker }}{{ $brokers = add $brokers $others.replicas }}{{ end }}
{{- end }}
{{- if lt (int $brokers) $factor }}
{{- $instead = printf "Keep at least %d brokers, because the replication factor is %d. To use fewer brokers, first reduce the replication factor of all topics with kafka-reassign-partitions.sh" $factor $factor }}
{{- end }}
{{- end }}
[% if helm.isValue("controller.enabled") or layout.isCombined() %]
{{- if ne $old.controller $new.controller }}
{{- $instead = printf "Keep %sreplicaCount at %d" $values (int $old.replicas) }}
{{- else if and $old.controller (lt (int $new.replicas) (len $quorum.members)) }}
{{- $instead = printf "Keep %sreplicaCount at %d or more" $values (len $quorum.members) }}
{{- end }}
[% endif %]
{{- $stayed := dig "ids" list ($.emptied | default dict) | len | sub $old.replicas }}
{{- if and $.root.Values.leavingBrokers (gt $stayed (sub $new.replicas $.root.Values.leavingBrokers)) }}
{{- $refused = append $refused (printf "%s: after this scale-down, %sleavingBrokers=%d would move the replicas off even more brokers. Set it to 0" $name $values (int64 $.root.Values.leavingBrokers)) }}
{{- end }}
[% endif %]
{{- with include "[= prefix =].held" (list $.emptied $old $new.replicas $release.Namespace $instead) }}
{{- /* Accepted for this number only: values of an upgrade stay for the next. */}}
{{- $harms = append $harms (list "fewer-brokers" $name (printf "would scale down from %d to %d brokers. The replicas on the removed brokers would be lost, and some partitions may have no other replica. %s" (int $old.replicas) (int $new.replicas) .) (printf ":%d" (int $new.replicas))) }}
{{- end }}
{{- end }}
{{- $unseen := list }}
{{- range $old.data }}
{{- if not (has . $new.data) }}
{{- $unseen = append $unseen . }}
{{- end }}
{{- end }}
[% if guard.staticVolumes() %]
{{- $moved := list }}
{{- range $volume, $after := $rendered.volumes }}
{{- with get ($running.volumes | default dict) $volume }}
{{- $directory := include "[= prefix =].directory" . }}
{{- if ne $directory (include "[= prefix =].directory" $after) }}
{{- $moved = append $moved $after }}
{{- /* Brokers without a vote read their metadata again. */}}
{{- if or $old.controller (contains (regexReplaceAll "[0-9]+$" $after.spec.claimRef.name "0" | print "claim ") (toJson $old.data)) }}
{{- $unseen = append $unseen $directory }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]
{{- if $unseen }}
{{- $says := print "the new pods would not find the existing data in " (join " and in " $unseen) }}
[% if helm.isValue("storage.persistent") %]
{{- $hasClaims := contains " on claim " (first $unseen) }}
{{- if eq $hasClaims (empty $rendered.set.spec.volumeClaimTemplates) }}
{{- $says = printf "%s. Keep %sstorage.persistent at %t. %s" $says $values $hasClaims $anew }}
{{- end }}
[% endif %]
{{- $harms = append $harms (list "storage" $name $says) }}
{{- else if and $old.metadata $new.metadata (ne $old.metadata $new.metadata) }}
{{- if has $old.metadata $new.data }}
{{- $harms = append $harms (list "storage" $name (printf "the metadata log would move from %s to %s. Kafka would find the old log next to the records, and would not start" $old.metadata $new.metadata)) }}
{{- else if $old.controller }}
{{- $harms = append $harms (list "storage" $name (printf "the metadata log would move from %s to %s. Controllers would start with an empty log. After a majority has restarted, Kafka would no longer find your topics" $old.metadata $new.metadata)) }}
{{- end }}
{{- end }}
[% if guard.staticVolumes() %]
{{- with $moved }}
{{- $volume := first . }}
{{- $claim := $volume.spec.claimRef.name }}
{{- $refused = append $refused (printf "%s: Kubernetes does not update the directory of a volume. Keep the directory, or change one volume per upgrade. Before each upgrade, delete the volume and its claim, so that the pod starts with an empty volume: \"kubectl delete pv %s --wait=false && kubectl delete pvc %s -n %s --wait=false && kubectl delete pod %s%s -n %s\"" $name $volume.metadata.name $claim $release.Namespace $name (regexFind "-[0-9]+$" $claim) $release.Namespace) }}
{{- end }}
[% endif %]
{{- if and $old.dynamic (eq $quorum.kind $next.kind) (lt (int $new.replicas) (int $old.replicas)) (semverCompare "<4.4.0" (print (or $old.version "4.4") ".0")) }}
{{- $harms = append $harms (list "fewer-controllers" $name (printf "Kafka %s cannot unregister the removed controllers, so you could not finalize any later Kafka. Upgrade to Kafka 4.4 or newer first, and remove the controllers in a later upgrade" $old.version) (printf ":%d" (int $new.replicas))) }}
{{- end }}
{{- if and $old.version $new.version (semverCompare (printf "<%s.0" $old.version) (print $new.version ".0")) }}
{{- $harms = append $harms (list "older-kafka" $release.Name (printf "would downgrade from Kafka %s to %s. An older Kafka does not start if the metadata version is newer than it supports" $old.version $new.version)) }}
{{- end }}
[% include "switches/guard" %]
{{- $fields := list }}
{{- $afterwards := list }}
{{- $kept := list }}
{{- $before := include "[= prefix =].immutable" $running.set | fromJson }}
{{- range $field, $value := include "[= prefix =].immutable" $rendered.set | fromJson }}
{{- if and (hasKey $before $field) (ne $value (get $before $field)) }}
{{- if hasPrefix "the size" $field }}
{{- $sizes := list }}
{{- range concat $running.set.spec.volumeClaimTemplates $rendered.set.spec.volumeClaimTemplates }}
{{- if hasSuffix (print " " .metadata.name) $field }}{{ $sizes = toJson .spec.resources.requests.storage | trimAll "\"" | append $sizes }}{{ end }}
{{- end }}
{{- $kept = append $kept (first $sizes) }}
{{- $shrinks := lt (int64 $value) (get $before $field | int64) }}
{{- $afterwards = append $afterwards (ternary ". Existing volume claims cannot shrink" ". Existing volume claims keep their size until you expand them" $shrinks) }}
{{- $field = printf "%s from %s to %s" $field (first $sizes) (last $sizes) }}
{{- else if hasPrefix "the VolumeAttributesClass" $field }}
{{- $afterwards = append $afterwards (ternary ". Existing volume claims keep their VolumeAttributesClass, because Kubernetes cannot remove it" ". The notes of that upgrade show the command that changes the existing volume claims" (eq $value "null")) }}
{{- else if hasPrefix "the StorageClass" $field }}
{{- $afterwards = append $afterwards ". Only new volume claims use the new StorageClass" }}
[% if guard.switches() %]
{{- $class := get $before $field | trimPrefix "null" | default "\"\"" }}
{{- $afterwards = append $afterwards (printf ". Or keep %s%sstorage.className at %s" $values (ternary "" "controller." $old.broker) $class) }}
[% endif %]
{{- else if eq "the service name" $field }}
{{- $afterwards = append $afterwards (printf ". The old Service must exist until all pods have restarted. To keep it, first run \"kubectl annotate service -n %s %s helm.sh/resource-policy=keep\"" $release.Namespace (get $before $field)) }}
{{- else if and (eq "the list of claim templates" $field) (gt (len (splitList "," $value)) (len (splitList "," (get $before $field)))) }}
{{- $afterwards = append $afterwards (printf ". Running pods do not get the new volumes, and block the rolling update. After the upgrade, delete %s-0 first, then each further pod when the previous one is ready" $name) }}
{{- end }}
{{- $fields = append $fields $field }}
{{- end }}
{{- end }}
{{- with $fields }}
{{- $command := printf "kubectl delete statefulset %s -n %s --cascade=orphan" $name $release.Namespace }}
{{- if has "the selector" . }}
{{- /* Neither the new set nor Services find pods with the labels of before. */}}
{{- $labels := $running.set.spec.selector.matchLabels }}
{{- $next := $rendered.set.spec.selector.matchLabels }}
{{- $command = printf "%s && kubectl label pods -n %s -l %s --overwrite %s" $command $release.Namespace (include "[= prefix =].pairs" $labels | replace " " ",") (include "[= prefix =].pairs" $next) }}
{{- $cluster := get $labels "app.kubernetes.io/instance" }}
{{- if ne $cluster (get $next "app.kubernetes.io/instance") }}
{{- $afterwards = append $afterwards (include "[= prefix =].setValue" (list $.root "fullnameOverride" $cluster) | print ". Or, to keep the cluster's name, ") }}
{{- end }}
{{- end }}
{{- $delete := ternary "Delete" (join " and " $kept | printf "Keep the size at %s. To make the change anyway, delete") (empty $kept) }}
{{- $refused = append $refused (printf "%s: Kubernetes does not update %s. %s the StatefulSet but not its pods with this command, %s: \"%s\"%s" $name (join " or " .) $delete (ternary "then upgrade again" "once the new values are in Git, and then sync again" (not $.root.isGitOps)) $command (uniq $afterwards | join "")) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $running := .before }}
{{- $component := get ($running.set.metadata.labels | default dict) "app.kubernetes.io/component" }}
{{- /* What another coordination leaves behind is said already, and after a migration nobody needs ZooKeeper. */}}
{{- $left := or $moves (ne $quorum.kind $next.kind) (and (eq $step "[= phase.KRAFT =][= phase.KRAFT =]") (eq $component "zookeeper")) }}
{{- if not (or (hasKey $.after $name) (and $left (has $component (list "controller" "zookeeper")))) }}
{{- $old := include "[= prefix =].facts" $running | fromJson }}
{{- if include "[= prefix =].held" (list $.emptied $old 0 $release.Namespace "") | or (not $old.broker) }}
{{- $instead := "Keep its name, or first move its replicas to other brokers" }}
{{- $cluster := dig "spec" "selector" "matchLabels" "app.kubernetes.io/instance" "" $running.set }}
{{- $fullname := include "[= prefix =].fullname" $.root }}
{{- if and $cluster (ne $cluster $fullname) (hasPrefix $cluster $name) (hasKey $.after (trimPrefix $cluster $name | print $fullname)) }}
{{- $instead = printf "All names would begin with %s instead of %s. To keep the current names, %s" $fullname $cluster (include "[= prefix =].setValue" (list $.root "fullnameOverride" $cluster)) }}
{{- end }}
{{- $harms = append $harms (list "removed" $name (printf "the StatefulSet would be deleted, and no pod would use the data on its volume claims. %s" $instead)) }}
{{- end }}
{{- end }}
{{- end }}
[% if helm.isValue("finalizedVersion") %]
{{- if .before }}
{{- $harms = include "[= prefix =].finalizing" .root | fromJsonArray | concat $harms }}
{{- end }}
[% endif %]
{{- $problems := list }}
{{- range $harms }}
{{- $token := printf "%s:%s%s" (first .) (index . 1) (slice . 3 | join "") }}
{{- if not (has $token ($.root.Values.acceptedChanges | default list)) }}
{{- $problems = append $problems (printf "%s: %s. To make this change anyway, add %s to %sacceptedChanges" (index . 1) (index . 2) $token $values) }}
{{- end }}
{{- end }}
{{- $problems = concat $problems $refused | uniq }}
[% if helm.isValue("tls.enabled") %]
{{- if and $stop (not (has (print "encryption:" $release.Name) ($.root.Values.acceptedChanges | default list))) }}
{{- /* Last, because nobody should stop the pods while the upgrade is refused for another reason. */}}
{{- $problems = append $problems (include "[= prefix =].fullStop" (list . $stop $harms)) }}
{{- end }}
[% endif %]
[% if guard.switches() %]
{{- with include "[= prefix =].forgotten" (list . $problems) }}
{{- /* For checks.yaml, which puts this question before the problems of values too. */}}
{{- $_ := set $.root "forgottenValues" (list .) }}
{{- $problems = concat (list .) $problems }}
{{- end }}
[% endif %]
{{- toJson $problems }}
{{- end }}

{{- /*
Why brokers may not go yet; nothing if a Job has emptied them. Argument: what a Job empties; facts of their StatefulSet; the ordinal from
which on they go; the namespace; what to do otherwise.
*/}}
{{- define "[= prefix =].held" -}}
{{- $emptied := index . 0 | default dict }}
{{- $old := index . 1 }}
{{- $again := ternary "upgrade with the previous values" "keep the previous values, delete the Job if it exists, and sync again. With Flux, run \"flux reconcile helmrelease --force\" with the HelmRelease's name" (not $emptied.isGitOps) }}
{{- $holds := not $emptied.job }}
{{- range $ordinal := untilStep (int (index . 2)) (int $old.replicas) 1 }}
{{- $holds = or $holds (not (has (index $old.ids $ordinal) $emptied.ids)) }}
{{- end }}
{{- if $holds }}
{{- index . 4 | default "First move the replicas to the remaining brokers" }}
{{- else if $emptied.gone }}
{{- print "The Job that moved the replicas no longer exists, or another Job has moved replicas since. To start a new Job, " $again }}
{{- else if $emptied.failed }}
{{- printf "The Job that moves the replicas has failed. Find the cause with \"kubectl logs -n %s job/%s\". To start a new Job, %s" (index . 3) $emptied.job $again }}
{{- else if not $emptied.complete }}
{{- printf "The Job that moves the replicas is not complete. Wait for it with \"kubectl wait -n %s job/%s --for=condition=complete --timeout=24h\", then upgrade again" (index . 3) $emptied.job }}
{{- end }}
{{- end }}

{{- /*
The instruction to set a value: with a flag, unless Argo CD or Flux applies the chart. Argument: the root, the value's name in this chart,
its content as a word or a JSON array.
*/}}
{{- define "[= prefix =].setValue" -}}
{{- $name := print (include "[= prefix =].valuesPath" (first .)) (index . 1) }}
{{- if (first .).isGitOps }}
{{- printf "set %s to %s" $name (last .) }}
{{- else }}
{{- printf (ternary "add --set-json '%s=%s'" "add --set %s=%s" (hasPrefix "[" (last .))) $name (last .) }}
{{- end }}
{{- end }}

{{- /* What comes before the names of this chart's values: empty, or those of a subchart, each with a dot. Argument: the root. */}}
{{- define "[= prefix =].valuesPath" -}}
{{- range .Template.BasePath | trimSuffix "/templates" | splitList "/charts/" | rest }}
{{- print . "." }}
{{- end }}
{{- end }}

{{- /*
How far a migration is, from [= phase.ZOOKEEPER =], ZooKeeper, to [= phase.KRAFT =], KRaft; nothing for brokers that are controllers. Argument: StatefulSets by name, each with the
files of its pods.
*/}}
{{- define "[= prefix =].phase" -}}
{{- $brokers := dict }}
{{- $controllers := dict }}
{{- range . }}
{{- $settings := include "[= prefix =].properties" .files | fromJson }}
{{- if eq "controller" (get $settings "process.roles") }}
{{- $controllers = $settings }}
{{- else if or (hasKey $settings "zookeeper.connect") (hasKey $settings "process.roles") }}
{{- $brokers = $settings }}
{{- end }}
{{- end }}
{{- $migrates := "zookeeper.metadata.migration.enable" }}
{{- if hasKey $brokers "zookeeper.connect" }}
{{- if not $controllers }}[= phase.ZOOKEEPER =]{{ else if hasKey $brokers $migrates }}[= phase.DUAL_WRITE =]{{ else }}[= phase.CONTROLLERS =]{{ end }}
{{- else if and $brokers $controllers }}
{{- if hasKey $controllers $migrates }}[= phase.KRAFT_BROKERS =]{{ else }}[= phase.KRAFT =]{{ end }}
{{- end }}
{{- end }}

{{- /* The harm of other members of a quorum, as a JSON array. Argument: the quorum before; the root; its StatefulSet before and after; the quorum after. */}}
{{- define "[= prefix =].voters" -}}
{{- $old := first . }}
{{- $new := last . }}
{{- $from := keys $old.members | sortAlpha }}
{{- $to := keys $new.members | sortAlpha }}
{{- $instead := "" }}
[% if helm.isValue("controller.enabled") %]
{{- $values := include "[= prefix =].valuesPath" (index . 1) }}
{{- $domain := regexFind "[.]svc[.].*" (get $old.members (first $from)) }}
{{- if ne (len $from) (len $to) }}
{{- $instead = printf ". Keep %scontroller.replicaCount at %d. To change it, install a second release and copy the topics" $values (len $from) }}
{{- if eq $old.kind "combined mode" }}
{{- $instead = include "[= prefix =].setValue" (list (index . 1) "voters" (len $from | toString)) | print ". To keep the controllers, and run the other pods as plain brokers, " }}
{{- $pods := int (index . 2).set.spec.replicas }}
{{- /* The helper "forgotten" finds the value by the words "keep … at". */}}
{{- if eq (len $from) (include "[= prefix =].votersAmong" (list (index . 1) $pods) | int) }}
{{- $instead = printf "%s. Or keep %sreplicaCount at %d" $instead $values $pods }}
{{- end }}
{{- if lt (int (index . 3).set.spec.replicas) (len $from) }}
{{- $instead = printf ". Keep %sreplicaCount at %d or more, because you cannot remove brokers that are also controllers" $values (len $from) }}
{{- end }}
{{- /* The files name the new voters as soon as an update begins, even if these voters never started. */}}
{{- $status := (index . 2).set.status | default dict }}
{{- if and (lt (len $to) (len $from)) (ne (get $status "currentRevision") (get $status "updateRevision")) }}
{{- $instead = printf "%s. But if new pods wait with the message \"set voters to %d\", this change is the repair, so accept it" $instead (len $to) }}
{{- end }}
{{- end }}
{{- else if not (hasSuffix $domain (get $new.members (first $to))) }}
{{- $instead = printf ". Keep %sclusterDomain at %s" $values (trimPrefix ".svc." $domain) }}
{{- end }}
[% endif %]
{{- if eq (toJson $from) (toJson $to) }}
{{- list "voters" $old.set (printf "the addresses of the quorum members would change, for example from %s to %s. During the restart, members with old and new addresses could not find each other%s" (get $old.members (first $from)) (get $new.members (first $to)) $instead) | toJson }}
{{- else }}
{{- list "voters" $old.set (printf "the quorum members would change from ids %s to ids %s. During the restart, two leaders could be elected, and topics could be lost. KRaft pods refuse other ids too, unless their environment variable ACCEPTED_VOTERS lists them%s" (join ", " $from) (join ", " $to) $instead) (ternary "" (len $to | printf ":%d") (eq (len $from) (len $to))) | toJson }}
{{- end }}
{{- end }}

{{- /*
Who keeps the metadata, as JSON: in words, their StatefulSet, and their addresses by id; servers of a ZooKeeper that others run by
themselves. Argument: StatefulSets by name, each with the files of its pods.
*/}}
{{- define "[= prefix =].quorum" -}}
{{- $quorum := dict "kind" "" "set" "" "members" dict }}
{{- /* From then on, brokers do not ask ZooKeeper any more. */}}
{{- $withKRaft := has (include "[= prefix =].phase" .) (list "3" "4") }}
{{- range $name, $running := . }}
{{- $settings := include "[= prefix =].properties" $running.files | fromJson }}
{{- $roles := get $settings "process.roles" }}
{{- $members := dict }}
{{- if and $settings.dataDir $withKRaft }}
{{- else if $settings.dataDir }}
{{- range $key, $address := $settings }}
{{- if hasPrefix "server." $key }}
{{- $_ := set $members (trimPrefix "server." $key) $address }}
{{- end }}
{{- end }}
{{- $quorum = dict "kind" "ZooKeeper" "set" $name "members" $members }}
{{- else if contains "controller" $roles }}
{{- range get $settings "controller.quorum.voters" | splitList "," }}
{{- /* Not the port: what pods use is compared below. */}}
{{- $_ := set $members (regexFind "^[^@]*" .) (regexFind "[^@]*$" . | regexFind "^.*:" | trimSuffix ":") }}
{{- end }}
{{- $quorum = dict "kind" (ternary "dedicated controllers" "combined mode" (eq $roles "controller")) "set" $name "members" $members }}
{{- else if and $roles (not $quorum.kind) }}
{{- /* Brokers show that there are controllers, even if their StatefulSet was deleted. */}}
{{- $quorum = dict "kind" "dedicated controllers" "set" "" "members" dict }}
{{- else if not $quorum.kind }}
{{- with get $settings "zookeeper.connect" }}
{{- range regexReplaceAll "/.*" . "" | splitList "," }}
{{- $_ := set $members (print . (regexFind "/.*" (get $settings "zookeeper.connect"))) "" }}
{{- end }}
{{- $quorum = dict "kind" "an external ZooKeeper" "set" "" "members" $members }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $quorum }}
{{- end }}

{{- /* What pods use of others and do not find there, as a JSON array. Argument: what they use; what the others offer. */}}
{{- define "[= prefix =].missing" -}}
{{- $missing := list }}
{{- $offered := last . }}
{{- range first . }}
{{- if not (or (has . $offered) (and (hasPrefix "User:" .) (has "User:" $offered))) }}
{{- $missing = append $missing . }}
{{- end }}
{{- end }}
{{- toJson $missing }}
{{- end }}

{{- /* What the data of a StatefulSet depends on, as JSON. Argument: the StatefulSet and the files of its pods. */}}
{{- define "[= prefix =].facts" -}}
{{- $settings := include "[= prefix =].properties" .files | fromJson }}
{{- if not (hasKey $settings "uses") }}
{{- $settings = include "[= prefix =].olderFacts" (list $settings .files .set) | fromJson | merge $settings }}
{{- end }}
{{- $nodeIds := get $settings "node-ids" | default "0" | splitList " " }}
{{- $ids := list }}
{{- range $ordinal := until (int .set.spec.replicas) }}
{{- $id := add (first $nodeIds) $ordinal | toString }}
{{- if lt $ordinal (len $nodeIds) }}{{ $id = index $nodeIds $ordinal }}{{ end }}
{{- $ids = append $ids $id }}
{{- end }}
{{- $roles := get $settings "process.roles" }}
{{- $isBroker := or (contains "broker" $roles) (and (hasKey $settings "zookeeper.connect") (not $roles)) }}
{{- $remote := list }}
{{- range $key, $value := $settings }}
{{- if regexMatch "^([= remotePlaces =])$" $key }}{{ $remote = printf "%s=%s" $key $value | append $remote }}{{ end }}
{{- end }}
{{- if ne "true" (get $settings "[= tieredStorage =]" | lower) }}{{ $remote = list "off" }}{{ end }}
{{- $data := list }}
{{- range get $settings "log.dirs" | splitList "," | concat (list $settings.dataDir $settings.dataLogDir) | compact }}
{{- $data = append $data (include "[= prefix =].place" (list $.set .)) }}
{{- end }}
{{- $metadata := "" }}
{{- if $roles }}
{{- $metadata = include "[= prefix =].place" (list .set (get $settings "metadata.log.dir" | default (get $settings "log.dirs" | splitList "," | first))) }}
{{- end }}
{{- dict
  "remote-storage" (ternary (join ", " $remote) "" $isBroker)
  "ids" $ids
  "offers" (get $settings "offers" | splitList ";" | compact)
  "uses" (get $settings "uses" | splitList ";" | compact)
  "replicas" .set.spec.replicas
[% if guard.deletesClaims() %]
  "claims-when-scaled" (dig "persistentVolumeClaimRetentionPolicy" "whenScaled" "Retain" .set.spec)
  "claims-when-deleted" (dig "persistentVolumeClaimRetentionPolicy" "whenDeleted" "Retain" .set.spec)
[% endif %]
  "broker" $isBroker
  "controller" (contains "controller" $roles)
  "voters" (get $settings "controller.quorum.voters")
  "dynamic" (and (eq $roles "controller") (hasKey $settings "controller.quorum.auto.join.enable"))
  "early" (and (contains "controller" $roles) (hasKey $settings "zookeeper.connect"))
  "version" (get (.set.metadata.labels | default dict) "app.kubernetes.io/version" | regexFind "^[0-9]+[.][0-9]+")
  "data" $data
  "metadata" $metadata
  | merge (pick $settings[% for fact in comparedFacts %] "[= fact.key() =]"[% endfor %]) | toJson }}
{{- end }}

{{- /* Which folder of which volume a path is in the first pod, wherever it is mounted. Argument: the StatefulSet, the path. */}}
{{- define "[= prefix =].place" -}}
{{- $set := first . }}
{{- $path := last . | trim }}
{{- $volumes := dict }}
{{- range $set.spec.volumeClaimTemplates }}
{{- $_ := set $volumes .metadata.name (printf "claim %s-%s-0" .metadata.name $set.metadata.name) }}
{{- end }}
{{- range $volume := $set.spec.template.spec.volumes }}
{{- $_ := set $volumes .name (printf "%s %s" (omit . "name" | keys | first) .name) }}
{{- with .persistentVolumeClaim }}
{{- /* That of the first pod, whichever this is. */}}
{{- $_ := set $volumes $volume.name (regexReplaceAll (printf "-%s-[0-9]+$" $set.metadata.name) .claimName (printf "-%s-0" $set.metadata.name) | print "claim ") }}
{{- end }}
{{- end }}
{{- $mount := dict "mountPath" "" "name" "" }}
{{- range (first $set.spec.template.spec.containers).volumeMounts }}
{{- if and (hasPrefix (print .mountPath "/") (print $path "/")) (gt (len .mountPath) (len $mount.mountPath)) }}
{{- $mount = . }}
{{- end }}
{{- end }}
{{- printf "%s on %s" (clean (print "/" (default "" $mount.subPath) "/" (trimPrefix $mount.mountPath $path))) (get $volumes $mount.name | default "the container") }}
{{- end }}
[% if guard.staticVolumes() %]

{{- /* The directory of a static volume, and its node. */}}
{{- define "[= prefix =].directory" -}}
{{- print "directory " (dig "spec" "hostPath" "path" "" .) (dig "spec" "local" "path" "" .) }}
{{- range dig "spec" "nodeAffinity" "required" "nodeSelectorTerms" list . }}
{{- range .matchExpressions }}
{{- print " on node " (join ", " .values) }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]

{{- /* Labels as kubectl takes them, with blanks between them. */}}
{{- define "[= prefix =].pairs" -}}
{{- $pairs := list }}
{{- range $label, $text := . }}
{{- $pairs = printf "%s=%s" $label $text | append $pairs }}
{{- end }}
{{- join " " $pairs }}
{{- end }}

{{- /* What Kubernetes lets nobody change in a StatefulSet, as JSON: texts by what they are; {} for one known by its pods. */}}
{{- define "[= prefix =].immutable" -}}
{{- $fields := dict }}
{{- if .spec.selector }}
{{- $claims := list }}
{{- range .spec.volumeClaimTemplates }}
{{- $of := print " of claim template " .metadata.name }}
{{- $size := .spec.resources.requests.storage }}
{{- $_ := set $fields (print "the size" $of) (include "[= prefix =].bytes" $size) }}
[% for path, name in fixedOfClaims.items() %]
{{- $_ := set $fields (print "[= name =]" $of) (toJson .[= path =]) }}
[% endfor %]
{{- $_ := set $fields (print "the VolumeAttributesClass" $of) (toJson .spec.volumeAttributesClassName) }}
{{- $claims = append $claims .metadata.name }}
{{- end }}
{{- $_ := set $fields "the list of claim templates" (join ", " $claims) }}
{{- $_ := set $fields "the service name" .spec.serviceName }}
{{- $_ := set $fields "the selector" (toJson .spec.selector) }}
{{- $_ := set $fields "podManagementPolicy" (.spec.podManagementPolicy | default "OrderedReady") }}
{{- end }}
{{- toJson $fields }}
{{- end }}

{{- /* What is set in server.properties or zoo.cfg, with the facts of the pods, as JSON. Argument: the files of pods. */}}
{{- define "[= prefix =].properties" -}}
{{- $properties := dict }}
{{- range $file := list "server.properties" "zoo.cfg" "[= factsFile =]" }}
{{- range get ($ | default dict) $file | splitList "\n" }}
{{- $_ := set $properties (regexFind "^[^=]*" .) (regexFind "=.*" . | trimPrefix "=") }}
{{- end }}
{{- end }}
{{- toJson $properties }}
{{- end }}
