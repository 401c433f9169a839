<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.trainyard</groupId>
    <artifactId>trainyard</artifactId>
    <version>0.8.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>cassandra</artifactId>
  <name>Trainyard :: cassandra</name>
  <description>The class path of a Cassandra node in a child process, and who may connect to it.</description>

  <properties>
    <!-- Cassandra 5 needs Java 17. -->
    <maven.compiler.release>17</maven.compiler.release>
    <installer.skipBom>false</installer.skipBom>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.trainyard</groupId>
      <artifactId>child</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>cassandra-all</artifactId>
      <version>${cassandra.version}</version>
      <exclusions>
        <!-- Cassandra does not ship these parsers of profiler files. Their poms are invalid, and Maven prints errors when it reads them. -->
        <exclusion>
          <groupId>org.perfkit.sjk.parsers</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- This class path stays as its authors released it. Our rules for versions and banned libraries do not apply. -->
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>guards</id>
            <configuration>
              <rules combine.self="override">
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
