<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.kafkak8s</groupId>
    <artifactId>kafka-k8s-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kafka-k8s-e2e</artifactId>
  <name>kafka-k8s: end-to-end tests</name>
  <description>What the plugin renders, run on a real Kubernetes. Only in the profile e2e.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <!-- How many clusters run at the same time; they wait more than they work. -->
    <e2e.clusters>2</e2e.clusters>
    <!-- What the tests install; another folder of the same layout takes its place. -->
    <e2e.output>${project.build.directory}/kafka-k8s</e2e.output>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.kafkak8s</groupId>
      <artifactId>kafka-k8s-generator-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- What runs in a pod finds the jars of the image there. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>3.9.1</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <version>${fabric8.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
      <version>${fabric8.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>4.3.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.17</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>samples</id>
            <goals>
              <goal>add-source</goal>
            </goals>
          </execution>
          <execution>
            <id>changes</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../generator-core/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Of the core's tests only what both modules need: the catalogue of changes, and how imported classes are compiled. -->
          <testIncludes>
            <testInclude>io/github/kafkak8s/e2e/**</testInclude>
            <testInclude>io/github/kafkak8s/changes/catalogue/*</testInclude>
            <testInclude>io/github/kafkak8s/older/OlderCluster.java</testInclude>
            <testInclude>io/github/kafkak8s/takeover/CompiledSource.java</testInclude>
          </testIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.github.kafkak8s</groupId>
        <artifactId>kafka-k8s-maven-plugin</artifactId>
        <version>${project.version}</version>
        <dependencies>
          <dependency>
            <!-- With JinJava, which is not yet inside its jar when Maven only compiles. -->
            <groupId>io.github.kafkak8s</groupId>
            <artifactId>kafka-k8s-generator-core</artifactId>
            <version>${project.version}</version>
          </dependency>
        </dependencies>
        <configuration>
          <definitions>
            <definition>io.github.kafkak8s.e2e.clusters.KRaftPools</definition>
            <definition>io.github.kafkak8s.e2e.clusters.KRaftRolls</definition>
            <definition>io.github.kafkak8s.e2e.clusters.PoolsKafka</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallDev</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallFast</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallGcp</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallLaptop</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallMinikube</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallOrders</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallPayments</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallPixy</definition>
            <definition>io.github.kafkak8s.e2e.clusters.SmallTest</definition>
            <definition>io.github.kafkak8s.e2e.clusters.ZooKeeperPools</definition>
            <definition>io.github.kafkak8s.e2e.clusters.ZooKeeperRolls</definition>
          </definitions>
        </configuration>
        <executions>
          <execution>
            <id>render</id>
            <goals>
              <goal>generate-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The OAuth server of TokensIT. -->
            <id>keycloak</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.keycloak</groupId>
                  <artifactId>keycloak-quarkus-dist</artifactId>
                  <version>26.5.6</version>
                  <type>tar.gz</type>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/keycloak</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <rootDirectory>${rootDirectory}</rootDirectory>
            <e2e.output>${e2e.output}</e2e.output>
          </systemPropertyVariables>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${e2e.clusters}
            </configurationParameters>
          </properties>
        </configuration>
        <executions>
          <execution>
            <id>clusters</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
