<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hamstring</groupId>
    <artifactId>hamstring-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- Neither the package nor an image contains this module. Its classes extend the broker's, and share their Java package. -->
  <artifactId>hamstring-test-fixtures</artifactId>
  <name>Hamstring: relays, servers and launchers for tests and benchmarks</name>

  <dependencies>
    <dependency>
      <groupId>io.hamstring</groupId>
      <artifactId>hamstring-broker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
