<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.requorum</groupId>
    <artifactId>requorum</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>recovery-testkit</artifactId>
  <name>recovery-testkit</name>
  <description>A simulated etcd on a simulated Kubernetes, and a contract test for each port</description>

  <properties>
    <module.name>dev.requorum.testkit</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.requorum</groupId>
      <artifactId>recovery-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- A source that was renamed or deleted must not stay behind from an earlier build. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>clean</goal>
            </goals>
            <phase>initialize</phase>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/sources</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The tests of ports and core need these sources, and cannot depend on a module that depends on them. So they stay there. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <phase>generate-sources</phase>
            <configuration>
              <!-- Also in the profile "built": the jars of the sources and the Javadoc need them. -->
              <skip>false</skip>
              <outputDirectory>${project.build.sourceDirectory}</outputDirectory>
              <resources>
                <resource>
                  <directory>../recovery-ports/src/test/java</directory>
                  <excludes>
                    <exclude>%regex[.*(?&lt;!Under)Test.java]</exclude>
                  </excludes>
                </resource>
                <resource>
                  <directory>../recovery-core/src/test/java</directory>
                  <includes>
                    <include>**/sim/*</include>
                  </includes>
                  <excludes>
                    <exclude>%regex[.*(Test|Properties|Catalogue|PlantedBug|Mutant[A-Za-z]+|Search|DeepCopy|Disturbance|Ways).java]</exclude>
                  </excludes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <sourceDirectory>${project.build.directory}/sources</sourceDirectory>
  </build>
</project>
