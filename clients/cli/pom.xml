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
  <artifactId>hedgerow-cli</artifactId>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-kernel</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-api</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-client</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-schema</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-exports</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-connectors</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-files</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-imports</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId></dependency>
    <dependency><groupId>org.neo4j.driver</groupId><artifactId>neo4j-java-driver</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-harness</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>../../docs</directory>
        <includes><include>**/*.md</include></includes>
        <excludes><exclude>decisions/**</exclude><exclude>internals/**</exclude></excludes>
        <targetPath>dev/hedgerow/cli</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The launcher and most commands end before the bootstrap of invokedynamic has paid off. -->
          <compilerArgs combine.children="append"><arg>-XDstringConcat=inline</arg></compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
