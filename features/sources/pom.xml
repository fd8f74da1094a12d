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
  <artifactId>sources</artifactId>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>store</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>operations</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>egress</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>files</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>schema</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>exports</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>cells</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>connectors</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>graph</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>dynamodb</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>query</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>database</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>api</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>reviews</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>releases</artifactId></dependency>
  </dependencies>
</project>
