<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of Oracle.java. Neo4j Community is GPL: it runs only in that process, and no module depends on it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.hedgerow</groupId>
  <artifactId>hedgerow-neo4j-oracle</artifactId>
  <version>0</version>
  <dependencies>
    <dependency><groupId>org.neo4j</groupId><artifactId>neo4j</artifactId><version>2026.08.1</version></dependency>
  </dependencies>
</project>
