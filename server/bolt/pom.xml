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
  <artifactId>hedgerow-bolt</artifactId>
  <name>${project.artifactId}</name>
  <properties><module.name>dev.hedgerow.bolt</module.name></properties>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-consensus</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-cluster</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-cells</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-graph</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-cypher</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-query</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-database</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-core</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-common</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
  </dependencies>
</project>
