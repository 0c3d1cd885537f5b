<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor xmlns="http://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.2.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.2.0 https://maven.apache.org/xsd/archetype-descriptor-1.2.0.xsd"
  name="kafka-k8s">
  <requiredProperties>
    <requiredProperty key="groupId">
      <defaultValue>com.example</defaultValue>
    </requiredProperty>
    <requiredProperty key="artifactId">
      <defaultValue>my-kafka</defaultValue>
    </requiredProperty>
    <requiredProperty key="version">
      <defaultValue>1.0.0</defaultValue>
    </requiredProperty>
  </requiredProperties>
  <fileSets>
    <fileSet filtered="true" packaged="true">
      <directory>src/main/java</directory>
    </fileSet>
    <fileSet>
      <directory />
      <includes>
        <include>.gitattributes</include>
        <include>.gitignore</include>
        <include>.mvn/jvm.config</include>
      </includes>
    </fileSet>
  </fileSets>
</archetype-descriptor>
