<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.requorum</groupId>
    <artifactId>requorum</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>recovery-core</artifactId>
  <name>recovery-core</name>
  <description>The engine that recovers an etcd cluster from the loss of its quorum</description>

  <properties>
    <module.name>dev.requorum.core</module.name>
    <!-- Stories run four times as fast with the optimizing compiler. With less inlining, it is done sooner. -->
    <argLine>-XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:TypeProfileLevel=0 -Xms1g -Xmn256m -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:MetaspaceSize=256m</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.requorum</groupId>
      <artifactId>recovery-ports</artifactId>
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
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.objenesis</groupId>
      <artifactId>objenesis</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- make coverage: fails below 95 % of the branches -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>record</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <append>false</append>
                  <includes>
                    <include>dev.requorum.core.*</include>
                  </includes>
                  <excludes>
                    <exclude>dev.requorum.core.sim.*</exclude>
                  </excludes>
                  <!-- The planted bugs load the core again. -->
                  <exclClassLoaders>dev.requorum.core.sim.*</exclClassLoaders>
                </configuration>
              </execution>
              <execution>
                <id>judge</id>
                <goals>
                  <goal>report</goal>
                  <goal>check</goal>
                </goals>
                <phase>test</phase>
                <configuration>
                  <rules>
                    <rule>
                      <element>BUNDLE</element>
                      <limits>
                        <limit>
                          <counter>BRANCH</counter>
                          <value>COVEREDRATIO</value>
                          <minimum>0.95</minimum>
                        </limit>
                      </limits>
                    </rule>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- make mutation: fails where fewer than 98 % of the mutants are killed -->
      <id>mutation</id>
      <properties>
        <mutated.classes>dev.requorum.core.*</mutated.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <targetClasses>
                <param>${mutated.classes}</param>
              </targetClasses>
              <targetTests>
                <param>dev.requorum.core.*</param>
              </targetTests>
              <!-- These reach most lines and take long. They would be run for each mutant that survives. Only moves need the simulator. -->
              <excludedTestClasses>
                <param>~dev\.requorum\.core\.sim\.(?!Move).*</param>
                <param>dev.requorum.core.specification.*</param>
                <param>*.QuorumRuleProperties</param>
              </excludedTestClasses>
              <!-- One process for each class is started: what they start with counts for more than how fast they become. -->
              <jvmArgs>
                <param>-XX:TieredStopAtLevel=1</param>
                <param>-XX:+UseSerialGC</param>
                <param>-Djqwik.tries.default=200</param>
                <param>-Djqwik.shrinking.default=OFF</param>
                <param>-Djqwik.failures.after.default=RANDOM_SEED</param>
              </jvmArgs>
              <!-- The same mutants must survive each run. -->
              <environmentVariables>
                <SEED>1</SEED>
              </environmentVariables>
              <threads>2</threads>
              <!-- Milliseconds; a busy machine must not look like an endless loop, which counts as killed. -->
              <timeoutConstant>30000</timeoutConstant>
              <mutationThreshold>98</mutationThreshold>
              <outputFormats>
                <param>XML</param>
                <param>HTML</param>
              </outputFormats>
              <timestampedReports>false</timestampedReports>
              <verbosity>NO_SPINNER</verbosity>
            </configuration>
            <executions>
              <execution>
                <id>mutate</id>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <phase>process-test-classes</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
