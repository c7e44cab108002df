<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>lib</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>.</outputDirectory>
      <scope>runtime</scope>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>org.hdrhistogram:*</include>
        <include>org.postgresql:*</include>
        <!-- Jedis and its dependencies. -->
        <include>redis.clients:*</include>
        <include>redis.clients.authentication:*</include>
        <include>org.apache.commons:commons-pool2</include>
        <include>org.json:*</include>
        <include>com.google.code.gson:*</include>
      </includes>
    </dependencySet>
  </dependencySets>
</assembly>
