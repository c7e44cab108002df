<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>quorate-test</artifactId>
  <name>Quorate JUnit extension</name>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- The oldest supported version. The tests of this module need a runtime, so they are among the acceptance tests. -->
    <junit.version>5.10.2</junit.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Compares the three public jars, of which this is built last, with the last release. ./quorate sets the property. -->
      <id>api-compatibility</id>
      <activation>
        <property>
          <name>quorate.released.api</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp-maven-plugin</artifactId>
            <version>${japicmp.version}</version>
            <configuration>
              <oldVersions>
                <oldVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${quorate.released.api}/api.jar</path>
                </oldVersion>
                <oldVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${quorate.released.api}/client.jar</path>
                </oldVersion>
                <oldVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${quorate.released.api}/junit.jar</path>
                </oldVersion>
              </oldVersions>
              <newVersions>
                <newVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${project.basedir}/../api/target/quorate-api-${project.version}.jar</path>
                </newVersion>
                <newVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${project.basedir}/../client/target/quorate-client-${project.version}.jar</path>
                </newVersion>
                <newVersion implementation="japicmp.maven.ConfigurationFile">
                  <path>${project.build.directory}/${project.build.finalName}.jar</path>
                </newVersion>
              </newVersions>
              <parameter>
                <!-- The exported packages, without their subpackages. -->
                <includes>
                  <include>io.quorate.api</include>
                  <include>io.quorate.client</include>
                  <include>io.quorate.client.lock</include>
                  <include>io.quorate.client.transaction</include>
                  <include>io.quorate.test</include>
                </includes>
                <includeExclusively>true</includeExclusively>
                <!-- The members whose removal CHANGELOG.md announces for this release. -->
                <excludes>
                  <exclude>io.quorate.client.QuorateClientBuilder#ATTEMPT_LIMIT</exclude>
                  <exclude>io.quorate.client.QuorateClientBuilder#CONNECT_LIMIT</exclude>
                  <exclude>io.quorate.client.QuorateClientBuilder#attemptLimit(java.time.Duration)</exclude>
                  <exclude>io.quorate.client.QuorateClientBuilder#connectLimit(java.time.Duration)</exclude>
                  <exclude>io.quorate.client.WriteOptions#named(java.lang.String)</exclude>
                  <exclude>io.quorate.client.WriteOptions#usual()</exclude>
                </excludes>
                <onlyModified>true</onlyModified>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
              </parameter>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>cmp</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
