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
  <artifactId>console</artifactId>
  <properties>
    <esbuild.platform>linux-x64</esbuild.platform>
    <esbuild.jar>${org.mvnpm.at.esbuild:linux-x64:jar}</esbuild.jar>
    <esbuild.files>${project.build.directory}/esbuild</esbuild.files>
    <console.files>${project.build.outputDirectory}/dev/hedgerow/console/files</console.files>
  </properties>
  <dependencies>
    <!-- The bundler as a program. It is not part of the result. -->
    <dependency>
      <groupId>org.mvnpm.at.esbuild</groupId>
      <artifactId>${esbuild.platform}</artifactId>
      <version>${dep.esbuild}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>linux-arm64</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <properties>
        <esbuild.platform>linux-arm64</esbuild.platform>
        <esbuild.jar>${org.mvnpm.at.esbuild:linux-arm64:jar}</esbuild.jar>
      </properties>
    </profile>
    <profile>
      <id>darwin-arm64</id>
      <activation><os><family>mac</family><arch>aarch64</arch></os></activation>
      <properties>
        <esbuild.platform>darwin-arm64</esbuild.platform>
        <esbuild.jar>${org.mvnpm.at.esbuild:darwin-arm64:jar}</esbuild.jar>
      </properties>
    </profile>
  </profiles>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>vendor</directory>
        <includes><include>LICENCES.txt</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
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
              <target>
                <unzip src="${esbuild.jar}" dest="${esbuild.files}">
                  <patternset includes="**/bin/esbuild"/>
                  <mapper type="flatten"/>
                </unzip>
                <chmod file="${esbuild.files}/esbuild" perm="u+x"/>
                <!-- names of files from earlier sources would stay -->
                <delete><fileset dir="${console.files}" includes="*.js *.css *.woff2"/></delete>
                <exec executable="${esbuild.files}/esbuild" dir="${project.basedir}" failonerror="true">
                  <arg line="src/main/typescript/main.tsx src/main/typescript/theme.ts src/main/typescript/query/layout.ts"/>
                  <arg value="src/main/typescript/base/events.ts"/>
                  <arg line="--bundle --splitting --minify --format=esm --target=es2023 --charset=utf8 --legal-comments=none"/>
                  <arg line="--jsx=automatic --tsconfig=tsconfig.bundle.json --loader:.woff2=file --log-level=warning"/>
                  <arg line="--entry-names=[name] --asset-names=[name] --chunk-names=[name]-[hash]"/>
                  <arg value="--outdir=${console.files}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
