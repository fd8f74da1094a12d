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
  <artifactId>hedgerow-architecture</artifactId>
  <properties><module.name>dev.hedgerow.architecture</module.name></properties>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-onnx</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-ec2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-torture</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
