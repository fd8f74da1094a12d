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
  <artifactId>hedgerow-memory</artifactId>
  <name>${project.artifactId}</name>
  <properties><module.name>dev.hedgerow.memory</module.name></properties>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-store</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-operations</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-search</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-schema</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-graph</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-query</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-database</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-api</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-core</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-reviews</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
