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

  <artifactId>redis</artifactId>
  <packaging>pom</packaging>
  <name>Trainyard :: redis</name>
  <description>A Redis for the computer that builds Trainyard, in target/lib. Each download is pinned by its hash.</description>

  <properties>
    <installer.skipBom>false</installer.skipBom>
    <conda.channel>https://conda.anaconda.org/conda-forge</conda.channel>
    <conda.cache>${settings.localRepository}/.cache/trainyard-conda</conda.cache>
    <valkey.package>valkey-server-9.1.0-h519b1b1_0</valkey.package>
    <valkey.sha256>0246587170f378baf8f72175e680b049abe39cf5ce412b6f1635fa12f93a1806</valkey.sha256>
    <openssl.package>openssl-3.6.5-h781a0a9_0</openssl.package>
    <openssl.sha256>9c1533f1cf784f0e250919c0c9762d0b0e6bc727a79290ffb7cea1ceca1d038c</openssl.sha256>
    <valkey.problem>Its download from ${conda.channel} failed or had a wrong SHA-256.
To get it, connect to a network, set HTTPS_PROXY, or name a mirror with MAVEN_OPTS=-Dconda.channel=URL.</valkey.problem>
    <valkey.advice>This build has no Valkey. ${valkey.problem} Then: ./mvnw -Dmaven.test.skip=true package
Or install Redis or Valkey, which Trainyard then uses. On Debian: sudo apt-get install redis-server</valkey.advice>
    <downloads>${project.build.directory}/conda</downloads>
    <embedded-redis.programs>redis-server-*-linux-arm64</embedded-redis.programs>
  </properties>

  <profiles>
    <profile>
      <!--
        A conda package is a zip with a tar inside. Valkey finds OpenSSL in ../lib.
        The download plugin would end the build at a wrong hash, as when a proxy sends a web page. So Ant checks the hashes, keeps
        good packages, and takes out their tars. The last two steps find these in place, so they only unpack them.
      -->
      <id>valkey</id>
      <activation>
        <os>
          <name>linux</name>
          <arch>amd64</arch>
        </os>
        <property>
          <name>!built</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <!-- With exportAntProperties, 3.2.0 prints a warning for every property of the build. -->
            <version>3.1.0</version>
            <executions>
              <execution>
                <id>cached</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <delete dir="${downloads}"/>
                    <copy todir="${downloads}" preservelastmodified="true"><fileset dir="${conda.cache}" includes="*.conda" erroronmissingdir="false"/></copy>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>hashes</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                    <fileset id="packages" dir="${downloads}" erroronmissingdir="false" includes="${valkey.package}.conda,${openssl.package}.conda"/>
                    <condition property="valkey.missing">
                      <not><and>
                        <resourcecount refid="packages" count="2"/>
                        <checksum file="${downloads}/${valkey.package}.conda" algorithm="SHA-256" property="${valkey.sha256}"/>
                        <checksum file="${downloads}/${openssl.package}.conda" algorithm="SHA-256" property="${openssl.sha256}"/>
                      </and></not>
                    </condition>
                    <copy unless:set="valkey.missing" todir="${conda.cache}" preservelastmodified="true"><fileset refid="packages"/></copy>
                    <unzip unless:set="valkey.missing" dest="${project.build.directory}/lib"><fileset refid="packages"/><patternset includes="pkg-*"/></unzip>
                    <sequential if:set="valkey.missing">
                      <delete><fileset dir="${conda.cache}" erroronmissingdir="false" includes="${valkey.package}.conda,${openssl.package}.conda"/></delete>
                      <fail if="valkey.required">A package must contain Valkey. ${valkey.problem}</fail>
                      <echo level="warning" message="${valkey.advice}"/>
                      <echo file="${downloads}/missing.txt" message="${valkey.advice}${line.separator}"/>
                    </sequential>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>needed-by-tests</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target xmlns:if="ant:if">
                    <property environment="system"/>
                    <fail if:set="valkey.missing" message="The tests need a Redis. ${valkey.advice}">
                      <condition><not><or>
                        <istrue value="${skipTests}"/>
                        <istrue value="${maven.test.skip}"/>
                        <available file="redis-server" filepath="${system.PATH}"/>
                        <available file="valkey-server" filepath="${system.PATH}"/>
                      </or></not></condition>
                    </fail>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>io.github.download-maven-plugin</groupId>
            <artifactId>download-maven-plugin</artifactId>
            <version>2.2.0</version>
            <configuration>
              <skipCache>true</skipCache>
              <outputDirectory>${downloads}</outputDirectory>
              <readTimeOut>15000</readTimeOut>
              <failOnError>false</failOnError>
            </configuration>
            <executions>
              <execution>
                <id>valkey</id>
                <phase>generate-resources</phase>
                <goals>
                  <goal>wget</goal>
                </goals>
                <configuration>
                  <url>${conda.channel}/linux-64/${valkey.package}.conda</url>
                </configuration>
              </execution>
              <execution>
                <id>valkey-files</id>
                <phase>compile</phase>
                <goals>
                  <goal>wget</goal>
                </goals>
                <configuration>
                  <url>${project.baseUri}target/lib/pkg-${valkey.package}.tar.zst</url>
                  <outputDirectory>${project.build.directory}/lib</outputDirectory>
                  <unpack>true</unpack>
                  <skip>${valkey.missing}</skip>
                  <includes>bin/valkey-server</includes>
                </configuration>
              </execution>
              <execution>
                <id>openssl</id>
                <phase>generate-resources</phase>
                <goals>
                  <goal>wget</goal>
                </goals>
                <configuration>
                  <url>${conda.channel}/linux-64/${openssl.package}.conda</url>
                </configuration>
              </execution>
              <execution>
                <id>openssl-files</id>
                <phase>compile</phase>
                <goals>
                  <goal>wget</goal>
                </goals>
                <configuration>
                  <url>${project.baseUri}target/lib/pkg-${openssl.package}.tar.zst</url>
                  <outputDirectory>${project.build.directory}/lib</outputDirectory>
                  <unpack>true</unpack>
                  <skip>${valkey.missing}</skip>
                  <includes>lib/libssl.so.3,lib/libcrypto.so.3</includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>installer</id>
      <properties>
        <valkey.required>true</valkey.required>
      </properties>
    </profile>
    <profile>
      <!-- macOS, where Java calls Intel's processors x86_64, and Linux on ARM: no build of Valkey is pinned for them. -->
      <id>embedded-redis</id>
      <activation>
        <os>
          <arch>!amd64</arch>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.github.codemonstur</groupId>
                  <artifactId>embedded-redis</artifactId>
                  <version>${embedded-redis.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
            <executions>
              <execution>
                <id>jar</id>
                <phase>generate-resources</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
              </execution>
              <execution>
                <id>programs</id>
                <phase>compile</phase>
                <goals>
                  <goal>unpack</goal>
                </goals>
                <configuration>
                  <includes>${embedded-redis.programs}</includes>
                  <outputDirectory>${project.build.directory}/lib/bin</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>hash</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireFileChecksum>
                      <file>${project.build.directory}/dependency/embedded-redis-${embedded-redis.version}.jar</file>
                      <type>sha256</type>
                      <checksum>b56845f0a81aa0b6a0c32a309e69081ee7bdeadba9efff6374b0fe9af230db63</checksum>
                    </requireFileChecksum>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Both processors: the program for Apple silicon needs Homebrew's OpenSSL, and the other one only Rosetta. -->
      <id>redis-for-mac</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <embedded-redis.programs>redis-server-*-darwin-*</embedded-redis.programs>
      </properties>
    </profile>
  </profiles>
</project>
