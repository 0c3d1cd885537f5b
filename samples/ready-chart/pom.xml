<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>kafka-ready-chart</artifactId>
  <!-- The version of the chart. Refreshing the goldens raises the last number when the chart changes. -->
  <version>1.1.39</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <kafka-k8s.version>0.1.0-SNAPSHOT</kafka-k8s.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.kafkak8s</groupId>
      <artifactId>kafka-k8s-generator-core</artifactId>
      <version>${kafka-k8s.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.kafkak8s</groupId>
        <artifactId>kafka-k8s-maven-plugin</artifactId>
        <version>${kafka-k8s.version}</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
    </plugins>
  </build>
</project>
