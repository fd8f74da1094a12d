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
  <artifactId>hedgerow-acceptance</artifactId>
  <properties><module.name>dev.hedgerow.acceptance</module.name></properties>
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-packaged-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-torture</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>dynamodb</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Nothing of it is compiled against: it makes the packaged server be built before these tests. -->
    <dependency>
      <groupId>dev.hedgerow</groupId>
      <artifactId>hedgerow-dist</artifactId>
      <type>pom</type>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
