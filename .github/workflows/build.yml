name: Build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *" # all tests, and new advisories, which concern old code, too

permissions:
  contents: read

concurrency:
  group: build-${{ github.event_name }}-${{ github.ref }} # a push does not end the nightly run
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify

  thorough:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B -ntp verify -Pscan -am -pl generator-core
      - if: ${{ !cancelled() }}
        run: mvn -B -ntp verify -Pthorough

  # The other end-to-end tests need more images, controllers or time than a hosted runner has.
  end-to-end:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      KUBECONFIG: ${{ github.workspace }}/../kubeconfig
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: go run sigs.k8s.io/kind@v0.30.0 create cluster --wait 5m
      - name: Let OperationsIT enlarge claims
        run: kubectl patch storageclass standard -p '{"allowVolumeExpansion":true}'
      - run: mvn -B -ntp verify -Pe2e -Dit.test='ManifestsIT*,ChartIT*,ChangesIT,MigrationIT,OneVoterIT,OperationsIT,ReadyChartRenameIT,TopicsIT*'

  supply-chain:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: The workflows are valid
        run: go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
      - name: No library has a known vulnerability
        run: |
          mvn -B -ntp -Prelease package
          go run github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.4.0 scan source -L generator-core/target/bom.json -L maven-plugin/target/bom.json
      - name: A release is complete, reproducible and usable
        run: |
          mvn -B -ntp -q -DskipTests install
          mvn -B -ntp verify -pl maven-plugin -Pthorough -Dit.test=ReleaseIT
