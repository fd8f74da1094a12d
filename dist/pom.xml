<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.hedgerow</groupId>
    <artifactId>hedgerow</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>hedgerow-dist</artifactId>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-server</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-cli</artifactId></dependency>
    <!-- optional: tools/package can leave them out -->
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-onnx</artifactId></dependency>
    <dependency><groupId>dev.hedgerow</groupId><artifactId>hedgerow-ec2</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>libraries-of-supported-platforms</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- libraries of earlier builds would stay on the class path -->
                <delete dir="${project.build.directory}/hedgerow"/>
                <!-- Linux with glibc on x86-64 and arm64, macOS on arm64, and Windows on x86-64 -->
                <zip destfile="${project.build.directory}/native/rocksdbjni-${dep.rocksdb}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}"
                              excludes="*musl* *linux32* *ppc64le* *s390x* *riscv64* *osx-x86_64*"/>
                </zip>
                <zip destfile="${project.build.directory}/native/zstd-jni-${dep.zstd}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${com.github.luben:zstd-jni:jar}"
                              includes="META-INF/** com/** linux/amd64/** linux/aarch64/** darwin/aarch64/** win/amd64/**"/>
                </zip>
                <zip destfile="${project.build.directory}/native/snappy-java-${dep.snappy}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.xerial.snappy:snappy-java:jar}" excludes="org/xerial/snappy/native/**"/>
                  <zipfileset src="${org.xerial.snappy:snappy-java:jar}"
                              includes="**/Linux/x86_64/* **/Linux/aarch64/* **/Mac/aarch64/* **/Windows/x86_64/*"/>
                </zip>
                <zip destfile="${project.build.directory}/native/onnxruntime-${dep.onnxruntime}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${com.microsoft.onnxruntime:onnxruntime:jar}" excludes="**/win-*/** **/*.dSYM/**"/>
                </zip>
                <zip destfile="${project.build.directory}/native/tokenizers-${dep.tokenizers}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${ai.djl.huggingface:tokenizers:jar}"
                              includes="**/jni/TokenizersLibrary.class **/jni/CharSpan.class native/lib/linux-*/** native/lib/osx-*/**"/>
                </zip>
                <!-- the TLS of the JDK is used instead of a native one -->
                <zip destfile="${project.build.directory}/native/ratis-thirdparty-misc-${dep.ratis-thirdparty}.jar" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.apache.ratis:ratis-thirdparty-misc:jar}" excludes="META-INF/native/*tcnative*"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>dist</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/dist.xml</descriptor></descriptors>
              <finalName>hedgerow</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- lists the jars for tools/artifacts.py -->
    <profile>
      <id>sbom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.1</version>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <projectType>application</projectType>
                  <outputFormat>json</outputFormat>
                  <includeProvidedScope>false</includeProvidedScope>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
