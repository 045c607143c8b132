<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hamstring</groupId>
    <artifactId>hamstring-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hamstring-e2e</artifactId>
  <name>Hamstring: the samples' image</name>

  <properties>
    <hamstring.image.name>hamstring-samples</hamstring.image.name>
    <hamstring.image.main>io.hamstring.e2e.ClusterTestMain</hamstring.image.main>
    <hamstring.image.archive>false</hamstring.image.archive>
  </properties>

  <dependencies>
    <!-- The image also has the programs that the system tests run in pods. -->
    <dependency>
      <groupId>io.hamstring</groupId>
      <artifactId>hamstring-systemtest</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>image</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
          </plugin>
          <!-- In this order: the image is made of what the others lay out. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
