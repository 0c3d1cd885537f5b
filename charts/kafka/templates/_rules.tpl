{{- define "kafka-k8s.kafka.check" }}
{{- $value := index . 0 }}
{{- $rule := index . 1 }}
{{- $path := index . 2 }}
{{- $context := index . 3 }}
{{- with get $rule "$ref" }}{{ $rule = get $context.definitions (base .) }}{{ end }}
{{- $case := printf "%p%s" $rule (toJson $value) }}
{{- if not (hasKey $context.valid $case) }}
{{- $problems := "" }}
{{- with include "kafka-k8s.kafka.expected" (list $value $rule) }}
{{- $isShown := not (or (regexMatch "^((re)?moved|renamed|set in)" .) (regexMatch "(?i)^env[.]|pass|pw|secret|token|cred|jaas|key|auth|conn" $path)) }}
{{- $text := ternary (quote $value) (toJson $value) (kindIs "string" $value) }}
{{- $isShown = and $isShown (le (len $text) 60) (not (regexMatch `^[[{]|(?i)(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)?( *= *|["']? *: +|["'] *: *)["']?([^$"' ;,&*/{%]|[{][^{]|%[^%])|(^| )--?[a-z0-9.-]*(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)? +["']?[^$"' -]|://[^/ :@]*:[^$/ @][^/ @]*@|-----BEGIN [A-Z ]*PRIVATE KEY|authorization["']? *[:=] *["']?(basic|bearer) +[a-z0-9]|\b(AKIA[0-9A-Z]{16}|gh[opsu]_[0-9a-z]{36}|eyJ[0-9a-z_-]{8,}[.]eyJ[0-9a-z_-]{8,})` $text)) }}
{{- $problems = printf "\n%s: %smust be %s" $path (ternary (printf "is %s, but " $text) "" $isShown) . }}
{{- else }}
{{- $more := $rule.allOf | default list }}
{{- if $rule.if }}
{{- $fails := include "kafka-k8s.kafka.check" (list $value $rule.if $path $context.dry) }}
{{- with ternary $rule.then $rule.else (empty $fails) }}{{ $more = append $more . }}{{ end }}
{{- end }}
{{- $last := "" }}
{{- range $rule.anyOf }}
{{- $last = include "kafka-k8s.kafka.check" (list $value . $path $context.dry) }}
{{- if not $last }}{{ break }}{{ end }}
{{- end }}
{{- if $last }}{{ $more = append $more (index $rule.anyOf 1) }}{{ end }}
{{- range $more }}{{ $problems = print $problems (include "kafka-k8s.kafka.check" (list $value . $path $context.dry)) }}{{ end }}
{{- if kindIs "map" $value }}
{{- $problems = include "kafka-k8s.kafka.checkMap" (list $value $rule $path $context) | print $problems }}
{{- else if and $rule.items (kindIs "slice" $value) }}
{{- $problems = include "kafka-k8s.kafka.checkItems" (list $value $rule.items $path $context) | print $problems }}
{{- end }}
{{- end }}
{{- if not $problems }}{{ $_ := set $context.valid $case true }}{{ end }}
{{- $problems }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.expected" }}
{{- $value := index . 0 }}
{{- $rule := index . 1 }}
{{- $kind := get (dict "map" "object" "slice" "array" "string" "string" "bool" "boolean" "invalid" "null") (kindOf $value) | default "number" }}
{{- $says := ($rule.else).const }}
{{- $types := toStrings ($rule.type | default $kind) }}
{{- $isNumber := eq $kind "number" }}
{{- if hasKey $rule "const" }}
{{- if ne (toJson $value) (toJson $rule.const) }}{{ $rule.const }}{{ end }}
{{- else if $rule.enum }}
{{- $isListed := false }}
{{- range $rule.enum }}{{ $isListed = or $isListed (eq (toJson .) (toJson $value)) }}{{ end }}
{{- if not $isListed }}one of {{ without $rule.enum nil "" | toStrings | uniq | join ", " }}{{ end }}
{{- else if not (or (has $kind $types) (and $isNumber (has "integer" $types) (eq (floor $value) (float64 $value)))) }}
{{- if and (eq (first $types) "string") (has $kind (list "number" "boolean")) (not (has "integer" $types)) }}a text in quotes{{ with $says }}: {{ . }}{{ end }}
{{- else }}{{ $says | default (get (dict "object" "a map" "array" "a list" "string" "a text" "boolean" "true or false") (first $types)) | default "a whole number" }}
{{- end }}
{{- else if $isNumber }}
{{- if or (and (hasKey $rule "minimum") (lt (float64 $value) $rule.minimum)) (and (hasKey $rule "maximum") (gt (float64 $value) $rule.maximum)) }}
{{- $says | default (printf "a number from %s to %s" (toJson $rule.minimum) (toJson $rule.maximum)) }}
{{- end }}
{{- else if eq $kind "string" }}
{{- if and $rule.pattern (not (regexMatch $rule.pattern $value)) }}a text that matches {{ $rule.pattern }}{{ end }}
{{- else if has $kind (list "object" "array") }}
{{- $parts := ternary "Items" "Properties" (eq $kind "array") }}
{{- $noun := ternary "a list" "a map" (eq $kind "array") }}
{{- if lt (len $value) (get $rule (print "min" $parts) | int) }}{{ $noun }} with at least {{ get $rule (print "min" $parts) }} entry
{{- else if and (hasKey $rule (print "max" $parts)) (gt (len $value) (get $rule (print "max" $parts) | int)) }}{{ $noun }} with at most {{ get $rule (print "max" $parts) }} of these entries
{{- else if and $rule.uniqueItems (eq $kind "array") (ne (len $value) (len (uniq $value))) }}a list without duplicates
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.checkItems" }}
{{- range $index, $item := first . }}
{{- include "kafka-k8s.kafka.check" (list $item (index $ 1) (print (index $ 2) "[" $index "]") (last $)) }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.checkMap" }}
{{- $map := index . 0 }}
{{- $rule := index . 1 }}
{{- $context := index . 3 }}
{{- $before := ternary "" (print (index . 2) ".") (empty (index . 2)) }}
{{- $required := $rule.required | default list }}
{{- range $key, $needs := $rule.dependencies }}
{{- if not (hasKey $map $key) }}
{{- else if kindIs "slice" $needs }}{{ $required = concat $required $needs }}
{{- else }}{{ include "kafka-k8s.kafka.check" (list $map $needs (index $ 2) $context) }}
{{- end }}
{{- end }}
{{- range $required }}
{{- if not (hasKey $map .) }}
{{ $before }}{{ . }}: is missing. Add it
{{- end }}
{{- end }}
{{- range $key, $value := $map }}
{{- $path := print $before (toJson $key | trimAll `"`) }}
{{- $rules := list }}
{{- if hasKey ($rule.properties | default dict) $key }}{{ $rules = get $rule.properties $key | list }}{{ end }}
{{- if not (and $rules (hasKey $context.defaults $path) (deepEqual $value (get $context.defaults $path))) }}
{{- range $pattern, $ofKeys := $rule.patternProperties }}
{{- if regexMatch $pattern $key }}{{ $rules = append $rules $ofKeys }}{{ end }}
{{- end }}
{{- if and (not $rules) (hasKey $rule "additionalProperties") }}
{{- if $rule.additionalProperties }}{{ $rules = list $rule.additionalProperties }}{{ else }}
{{ $path }}: {{ include "kafka-k8s.kafka.unknownKey" (list $key $rule $path $context) }}
{{- if $context.prune }}{{ $_ := unset $map $key }}{{ end }}
{{- end }}
{{- end }}
{{- range $own := $rules }}
{{- with include "kafka-k8s.kafka.check" (list $value $own $path $context) }}
{{- . }}
{{- if $context.prune }}
{{- if kindIs "slice" $value }}
{{- $kept := list }}
{{- range $value }}
{{- if not (include "kafka-k8s.kafka.check" (list (list .) $own $path $context.dry)) }}{{ $kept = append $kept . }}{{ end }}
{{- end }}
{{- $_ := set $map $key $kept }}
{{- end }}
{{- if include "kafka-k8s.kafka.check" (list (get $map $key) $own $path $context.dry) }}{{ $_ := unset $map $key }}{{ end }}
{{- end }}
{{- break }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.unknownKey" }}
{{- $key := index . 0 }}
{{- $rule := index . 1 }}
{{- $path := index . 2 }}
{{- $nearest := (last .).nearest }}
{{- $case := printf "%p%s" $rule $key }}
{{- if not (hasKey $nearest $case) }}
{{- $_ := set $nearest $case "" }}
{{- $word := printf " %s " (lower $key) }}
{{- $best := 59 }}
{{- range $name, $own := $rule.properties }}
{{- $other := printf " %s " (lower $name) }}
{{- $longer := max (len $word) (len $other) }}
{{- if and (gt (div (mul 100 (min (len $word) (len $other))) $longer) $best) (not $own.const) }}
{{- $pairs := 0 }}
{{- range until (sub (len $word) 1 | int) }}
{{- if contains (substr . (add . 2 | int) $word) $other }}{{ $pairs = add1 $pairs }}{{ end }}
{{- end }}
{{- $share := div (mul 100 $pairs) (sub $longer 1) }}
{{- if gt $share $best }}{{ $best = $share }}{{ $_ := set $nearest $case $name }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- $isSetting := regexMatch `^(topics.[0-9]+..)?config[.]` $path }}
{{- if not $rule.properties }}is not a valid name here. Use letters, digits and the separators that Kubernetes allows
{{- else }}
{{- if hasPrefix "config." $path }}is not a broker setting of Kafka 4.4.0, or the chart sets it
{{- else if $isSetting }}is not a topic setting of Kafka 4.4.0, or only rebalancing sets it
{{- else }}is not a value of this chart
{{- end }}
{{- with get $nearest $case }}. Did you mean {{ . }}?
{{- $unit := regexFind "[.](ms|seconds|minutes|hours|bytes)$" . }}
{{- if not (hasSuffix $unit $key) }} Then check the unit of the value.{{ end }} Otherwise, remove it
{{- else }}. Remove it
{{- end }}
{{- if not (or $isSetting (contains "[" $path)) }}. If an umbrella chart reads this key, list it in umbrellaKeys{{ end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.umbrellaKeys" }}
{{- $values := first . }}
{{- $own := concat (keys (last .).defaults (last .).renamed | sortAlpha) (list "service.type" "umbrellaKeys" "valuesOf") }}
{{- range $path := ternary $values.umbrellaKeys list (kindIs "slice" $values.umbrellaKeys) | toStrings }}
{{- $isOwn := false }}
{{- range $own }}{{ $isOwn = or $isOwn (hasPrefix (print $path ".") (print . ".")) (hasPrefix (print . ".") $path) }}{{ end }}
{{- if $isOwn }}
umbrellaKeys: lists {{ toJson $path }}, but this chart reads values there. List only keys that this chart does not know, such as name or service.ports
{{- else }}
{{- $section := $values }}
{{- range splitList "." $path | initial }}{{ $section = ternary (get $section .) dict (kindIs "map" (get $section .)) }}{{ end }}
{{- $_ := splitList "." $path | last | unset $section }}
{{- end }}
{{- end }}
{{- end }}
