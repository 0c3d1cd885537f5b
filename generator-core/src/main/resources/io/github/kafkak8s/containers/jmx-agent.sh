#@ The command of a container with the JMX exporter's image. The name of the jar may be a pattern.
set -- @JAR@
if [ ! -f "$1" ]; then
  echo "This image has no file @JAR@, the JMX exporter's agent. Use another image for metrics." >&2
  exit 1
fi
#@if SIDECAR
exec java @HEAP@ -cp "$1:@SIDECAR_JAR@" io.github.kafkak8s.sidecar.JmxSidecar "$1" @PORT@ @RULES@
#@else
cp "$1" @COPY@
#@end
