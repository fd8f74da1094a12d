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
  <artifactId>hedgerow-console</artifactId>
  <name>${project.artifactId}</name>
  <properties><module.name>dev.hedgerow.console</module.name></properties>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}/examples/flights</directory>
        <includes><include>*.csv</include><include>*.pg</include></includes>
        <targetPath>dev/hedgerow/console/files</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <uptodate property="installed" srcfile="${project.basedir}/package-lock.json"
                          targetfile="${project.basedir}/node_modules/.package-lock.json"/>
                <exec executable="npm" dir="${project.basedir}" failonerror="true" unless:set="installed">
                  <arg line="ci --no-audit --no-fund --loglevel error"/>
                </exec>
                <!-- names of files from earlier sources would stay -->
                <delete><fileset dir="${project.build.outputDirectory}/dev/hedgerow/console/files" includes="*.js *.css *.woff2"/></delete>
                <exec executable="node" dir="${project.basedir}" failonerror="true"><arg value="bundle.js"/></exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
