<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.requorum</groupId>
    <artifactId>requorum</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>e2e</artifactId>
  <name>e2e</name>
  <description>Scenarios, the demo and benchmarks, on real processes</description>

  <properties>
    <module.name>dev.requorum.e2e</module.name>
    <!-- The tests' JVM is the first process of a local world, where the profile "cluster" does not say otherwise. -->
    <scenario.jvm>${project.basedir}/world/bin/java</scenario.jvm>
    <scenario.site>local</scenario.site>
    <scenario.groups />
    <scenario.excluded>real-nodes</scenario.excluded>
    <!-- Surefire would take that of the parent if scenario.excluded is empty. -->
    <excludedGroups />
    <scenario.reports>${project.build.directory}/surefire-reports</scenario.reports>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.requorum</groupId>
      <artifactId>operator-app</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <!-- The compiler looks into the annotations of EtcdCluster. -->
      <groupId>io.fabric8</groupId>
      <artifactId>generator-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The proxy between an operator and the API server. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <version>${vertx.version}</version>
    </dependency>
    <dependency>
      <!-- The clients of applications, with vert.x 5 and Netty 4.2. The adapters run beside them. -->
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
    </dependency>
    <dependency>
      <!-- The compiler looks into the annotations of Vert.x. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-api</artifactId>
      <version>${vertx-codegen.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-json</artifactId>
      <version>${vertx-codegen.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The launcher of control planes. -->
      <groupId>dev.requorum</groupId>
      <artifactId>adapter-fabric8</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>dev.requorum</groupId>
      <artifactId>recovery-ports</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <targetPath>deploy</targetPath>
        <!-- The operator's rights in the world are those that it ships with. -->
        <directory>../deploy</directory>
        <excludes>
          <exclude>chart/**</exclude>
        </excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <jvm>${scenario.jvm}</jvm>
          <groups>${scenario.groups}</groups>
          <excludedGroups>${scenario.excluded}</excludedGroups>
          <reportsDirectory>${scenario.reports}</reportsDirectory>
          <argLine>-Xms512m -Xmx512m -XX:MetaspaceSize=256m -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m</argLine>
          <enableProcessChecker>ping</enableProcessChecker>
          <environmentVariables>
            <REQUORUM_SITE>${scenario.site}</REQUORUM_SITE>
            <REQUORUM_JAVA_HOME>${java.home}</REQUORUM_JAVA_HOME>
            <REQUORUM_WORLD_LOGS>${project.build.directory}/world-logs</REQUORUM_WORLD_LOGS>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The scenarios that any site can play, on the cluster that $KUBECONFIG names. -->
      <id>cluster</id>
      <properties>
        <scenario.jvm>${java.home}/bin/java</scenario.jvm>
        <scenario.site>cluster</scenario.site>
        <scenario.groups>cluster</scenario.groups>
        <scenario.excluded />
        <scenario.reports>${project.build.directory}/cluster/surefire-reports</scenario.reports>
      </properties>
    </profile>
  </profiles>

</project>
