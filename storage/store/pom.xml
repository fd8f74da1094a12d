<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hedgerow</groupId>
    <artifactId>hedgerow</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>hedgerow-store</artifactId>
  <name>${project.artifactId}</name>
  <properties><module.name>dev.hedgerow.store</module.name></properties>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-consensus</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-simulation-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-disk</artifactId></dependency>
  </dependencies>
</project>
