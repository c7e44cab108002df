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
  <artifactId>quorate-simulation</artifactId>
  <name>Quorate simulation</name>

  <properties>
    <quorate.test.flags>${quorate.computing.flags}</quorate.test.flags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-lua</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The C2 compiler pays off only after about twenty seeds. -->
      <id>quick-tests</id>
      <properties>
        <quorate.test.flags>-XX:TieredStopAtLevel=1</quorate.test.flags>
      </properties>
    </profile>
  </profiles>
</project>
