<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.example</groupId>
  <artifactId>old-sdk</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Libraries of a stage in UserLibrariesTest. This SDK refuses a class path with two HTTP clients.</description>

  <dependencies>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <version>2.20.162</version>
    </dependency>
  </dependencies>
</project>
