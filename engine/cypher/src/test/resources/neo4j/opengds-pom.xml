<?xml version="1.0" encoding="UTF-8"?>
<!-- Neo4j Community with OpenGDS, which needs this older release. Both are GPL: they run only in their own process. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.hedgerow</groupId>
  <artifactId>hedgerow-opengds-oracle</artifactId>
  <version>0</version>
  <dependencies>
    <dependency><groupId>org.neo4j</groupId><artifactId>neo4j</artifactId><version>2026.01.4</version></dependency>
    <dependency><groupId>org.neo4j.gds</groupId><artifactId>proc</artifactId><version>2.26.0</version></dependency>
    <dependency><groupId>org.neo4j.gds</groupId><artifactId>opengds-extension</artifactId><version>2.26.0</version></dependency>
  </dependencies>
</project>
