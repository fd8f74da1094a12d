<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hedgerow</groupId>
    <artifactId>hedgerow</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>neo4j-compatibility</artifactId>
  <!-- Neo4j's drivers and frameworks against the packaged node: tests only. Those of DynamoDB need another Netty. -->
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-neo4j</artifactId><version>8.2.1</version></dependency>
      <dependency><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId><version>${dep.slf4j}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>kernel</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>packaged-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>cypher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>cypher</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.opencypher</groupId><artifactId>tck</artifactId><scope>test</scope></dependency>
    <!-- Nothing of it is compiled against: it makes the packaged node be built before these tests. -->
    <dependency>
      <groupId>dev.hedgerow</groupId>
      <artifactId>dist</artifactId>
      <type>pom</type>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.neo4j.driver</groupId><artifactId>neo4j-java-driver</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-neo4j</artifactId>
      <scope>test</scope>
      <exclusions><exclusion><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
