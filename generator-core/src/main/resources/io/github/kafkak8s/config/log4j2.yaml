# Rendered by kafka-k8s: to the container's output only.
Configuration:
  Appenders:
    Console:
      name: stdout
#@if JSON
#@ Log4j's other JSON layout is in a jar that Kafka lacks. Log collectors read "timestamp", but not this layout's "instant".
      JsonLayout:
        compact: true
        endOfLine: "\n"
        stacktraceAsString: true
        KeyValuePair:
          key: timestamp
          value: "$${date:yyyy-MM-dd'T'HH:mm:ss.SSSXXX}"
#@else
      PatternLayout:
        pattern: "[%d] %p %m (%c)%n"
#@end
  Loggers:
    Root:
      level: @LEVEL@
      AppenderRef:
        ref: stdout
