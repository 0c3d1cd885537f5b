name: Release

# Pushing a tag such as v1.2.0 uploads that commit to Maven Central. Publish it there, at central.sonatype.com, or drop it.
# The ready-made chart then goes to the packages of the repository's owner.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    environment: maven-central # has the secrets, and who must approve
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Without a cache, which other workflows could have filled.
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
      - name: The tag is the version
        run: test "v$(mvn -q help:evaluate -Dexpression=project.version -DforceStdout)" = "$GITHUB_REF_NAME"
      - name: repository.url in pom.xml is this repository
        run: test "$(mvn -q help:evaluate -Dexpression=repository.url -DforceStdout)" = "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: mvn -B -ntp verify -Pthorough
      - run: mvn -B -ntp -Prelease deploy -Dgpg.signer=bc -DskipUpload=false
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}

  chart:
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    env:
      REGISTRY: ghcr.io
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          server-id: ${{ env.REGISTRY }}
          server-username: GITHUB_ACTOR
          server-password: REGISTRY_TOKEN
      - run: mvn -B -ntp -DskipTests install
      # If the chart is unchanged since the last release, the registry has this version already, and nothing is pushed.
      - name: Publish the ready-made chart
        run: mvn -B -ntp -f samples/ready-chart kafka-k8s:push -Dkafka-k8s.registry="oci://$REGISTRY/${GITHUB_REPOSITORY_OWNER,,}/charts"
        env:
          REGISTRY_TOKEN: ${{ secrets.GITHUB_TOKEN }}
