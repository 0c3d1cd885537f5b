# tools/site.py adds the name, the version and the addresses from pom.xml, and runs Zensical. Paths are those of the repository.
# What search engines show below the title.
site_description: Apache Kafka on Kubernetes without an operator. Generate YAML and a Helm chart from Java, or take over a Bitnami installation with its data.
site_dir: html
docs_dir: pages
theme:
  name: material
  custom_dir: overrides
  # Fonts of the reader's system: pages load nothing from elsewhere.
  font: false
  favicon: logo.svg
  logo: logo.svg
  icon:
    repo: fontawesome/brands/github
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
    - navigation.top
    - search.highlight
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Light mode}
extra_css:
  - layout.css
markdown_extensions:
  - attr_list
  - tables
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.highlight: {pygments_lang_class: true}
  - pymdownx.superfences
validation:
  links: {anchors: warn, not_found: warn}
nav:
  - Start:
    - Quick start: README.md
    - From the first cluster to production: docs/production.md
    - Samples: samples/README.md
    - Take over a running Kafka: docs/takeover.md
    - Copy from another Kafka: docs/mirror-maker.md
  - Describe:
    - Connect clients: docs/listeners.md
    - TLS and certificates: docs/tls.md
    - Logins and ACLs: docs/logins.md
    - Access from outside: docs/outside.md
    - Topics, users and ACLs: docs/topics.md
    - Storage: docs/storage.md
    - Tiered storage: docs/tiered-storage.md
    - Nodes, zones and pools: docs/scheduling.md
    - CPU, memory and containers: docs/pods.md
    - Broker settings: docs/configuration.md
    - Images and registries: docs/images.md
    - Metrics and alerts: docs/metrics.md
    - Web UIs and other companions: docs/companions.md
    - Istio and Linkerd: docs/mesh.md
    - Any Kubernetes field: docs/decorations.md
  - Deploy:
    - Helm: docs/chart.md
    - The ready-made chart: charts/kafka/README.md
    - Argo CD and Flux: docs/gitops.md
    - Environments and reviews: docs/repository.md
    - Maven plugin: docs/maven-plugin.md
    - Gradle: docs/gradle.md
    - A team's repository: docs/team-repository.md
  - Operate:
    - Upgrades, backups and leaving: docs/operations.md
    - Lost disks and failed updates: docs/recovery.md
    - Plan a change: docs/plan.md
    - Effects of changes: docs/reference/changes.md
    - Add and remove brokers: docs/scaling.md
    - From ZooKeeper to KRaft: docs/migration.md
    - Update kafka-k8s: docs/updating.md
  - Reference:
    - Chart values: docs/reference/chart-values.md
    - Maven goals and parameters: docs/reference/maven-goals.md
    - Metrics: docs/reference/metrics.md
    - Ports, permissions and Secrets: docs/reference/network.md
    - Error messages of clients: docs/reference/client-errors.md
    - Your own images: docs/reference/own-images.md
    - Input and checks of import: docs/reference/import.md
    - What MirrorMaker copies: docs/reference/mirror-maker.md
    - Rules for decorations: docs/reference/decorations.md
    - Pods with an empty disk: docs/reference/empty-disks.md
    - Your own companion: docs/reference/own-companion.md
    - Java options (Javadoc):
      - Cluster: docs/reference/cluster.md
      - Brokers: docs/reference/brokers.md
      - Controllers and ZooKeeper: docs/reference/coordination.md
      - Listeners and security: docs/reference/listeners.md
      - Storage: docs/reference/storage.md
      - Placement: docs/reference/placement.md
      - Pods: docs/reference/pods.md
      - Topics and applications: docs/reference/topics.md
      - Metrics and companions: docs/reference/companions.md
  - About:
    - Supported versions: docs/tests.md
    - Safeguards: docs/safeguards.md
    - What is not included: docs/limits.md
    - Alternatives: docs/alternatives.md
    - Security: docs/security.md
    - Security scanners: docs/reference/waivers.md
    - Libraries and licences: docs/reference/dependencies.md
    - Benchmarks: docs/benchmarks.md
    - Changelog: CHANGELOG.md
    - Contributing: CONTRIBUTING.md
    - Publish kafka-k8s: docs/reference/publishing.md
    - End-to-end tests: e2e/README.md
