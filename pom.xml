<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.distributedsupervisor</groupId>
  <artifactId>distributed-supervisor-parent</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>distributed-supervisor</name>
  <description>Spring Boot starter for supervised distributed work on Hazelcast</description>

  <licenses>
    <license>
      <name>MIT License</name>
      <url>https://opensource.org/license/mit</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>distributed-supervisor-core</module>
    <module>distributed-supervisor-test</module>
    <module>distributed-supervisor-spring-boot-starter</module>
    <module>sample-app</module>
    <module>examples/accounts</module>
    <module>benchmarks</module>
    <module>tests/multi-jvm-tests</module>
    <module>tests/container-tests</module>
    <module>examples/chat</module>
    <module>examples/gateway</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- With false, the profile "lint" lists the findings of all files at once. -->
    <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- Reproducible jars: fixed entry timestamps. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Libraries. hazelcast.version may be overridden: -Dhazelcast.version=5.5.0 -->
    <hazelcast.version>5.7.0</hazelcast.version>
    <spring-boot.version>4.2.0</spring-boot.version>
    <fory.version>1.6.0</fory.version>
    <!-- Later versions of jOOQ need JDK 21. -->
    <jooq.version>3.19.40</jooq.version>
    <mybatis.version>3.5.19</mybatis.version>
    <archunit.version>1.5.1</archunit.version>
    <kubernetes-client.version>25.0.0</kubernetes-client.version>
    <spring-modulith.version>2.1.1</spring-modulith.version>
    <reactive-streams-tck.version>1.0.4</reactive-streams-tck.version>
    <spring-ai.version>2.0.2</spring-ai.version>
    <pekko.version>1.7.0</pekko.version>
    <shedlock.version>7.10.1</shedlock.version>
    <axe-core.version>4.11.1</axe-core.version>

    <!-- Code checks -->
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <!-- 2.42.0 is the last Error Prone release that runs on JDK 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>

    <!-- Plugins -->
    <maven-clean-plugin.version>3.5.0</maven-clean-plugin.version>
    <maven-compiler-plugin.version>3.16.0</maven-compiler-plugin.version>
    <maven-dependency-plugin.version>3.11.0</maven-dependency-plugin.version>
    <maven-deploy-plugin.version>3.2.0</maven-deploy-plugin.version>
    <maven-enforcer-plugin.version>3.7.0</maven-enforcer-plugin.version>
    <maven-gpg-plugin.version>3.2.8</maven-gpg-plugin.version>
    <maven-install-plugin.version>3.2.0</maven-install-plugin.version>
    <maven-jar-plugin.version>3.5.1</maven-jar-plugin.version>
    <maven-javadoc-plugin.version>3.12.0</maven-javadoc-plugin.version>
    <maven-resources-plugin.version>3.5.0</maven-resources-plugin.version>
    <maven-shade-plugin.version>3.6.2</maven-shade-plugin.version>
    <maven-source-plugin.version>3.4.0</maven-source-plugin.version>
    <build-helper-maven-plugin.version>3.6.1</build-helper-maven-plugin.version>
    <properties-maven-plugin.version>1.2.1</properties-maven-plugin.version>
    <!-- Surefire and Failsafe -->
    <surefire.version>3.6.1</surefire.version>
    <spotless.version>3.11.0</spotless.version>

    <!-- See the compiler plugin. -->
    <javac.lint>all,-processing,-serial,-classfile</javac.lint>

    <!-- Helpers that are compiled into the tests of several modules. -->
    <test-support.directory>${maven.multiModuleProjectDirectory}/tests/support</test-support.directory>

    <!-- -DskipUnitTests runs the slower suites alone. -->
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>

    <!-- JVM options of the test JVMs. They live for minutes: what the second compiler makes faster comes too late. -->
    <!-- With only the first compiler, the code cache would have 48 MB, which the tests of one JVM can fill. -->
    <!-- The initial sizes spare the full collections with which the heap and the metaspace would grow. -->
    <argLine>-Xms512m -Xmx1g -XX:MetaspaceSize=256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</argLine>
    <!-- Most tests of clusters wait for one. -->
    <surefire.forks>3</surefire.forks>
    <!-- Tests with the tag "slow" run with the profile of that name. -->
    <excludedGroups>slow</excludedGroups>

    <!-- -Dshade.skip leaves out the jar of the benchmarks. -->
    <shade.skip>false</shade.skip>

    <!-- True in the modules that are not published. -->
    <maven.deploy.skip>false</maven.deploy.skip>

    <!-- `spring-boot:run` invoked from the root runs sample-app only. -->
    <spring-boot.run.skip>true</spring-boot.run.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Before the Boot BOM, so that hazelcast.version wins over the version managed there. -->
      <dependency>
        <groupId>com.hazelcast</groupId>
        <artifactId>hazelcast</artifactId>
        <version>${hazelcast.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.distributedsupervisor</groupId>
        <artifactId>distributed-supervisor-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.distributedsupervisor</groupId>
        <artifactId>distributed-supervisor-test</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.distributedsupervisor</groupId>
        <artifactId>distributed-supervisor-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${maven-clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${maven-resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>${maven-install-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${maven-deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${maven-shade-plugin.version}</version>
          <configuration>
            <skip>${shade.skip}</skip>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <version>${spring-boot.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <compilerArgs>
              <!--
                processing: annotations without a processor are normal here;
                serial: serialVersionUID is not part of the wire format;
                classfile: annotations of optional libraries are absent from the class path.
              -->
              <arg>-Xlint:${javac.lint}</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar-plugin.version}</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <skipTests>${skipUnitTests}</skipTests>
            <forkCount>${surefire.forks}</forkCount>
            <!-- Output of each test class: target/surefire-reports/*-output.txt -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <systemPropertyVariables>
              <hazelcast.phone.home.enabled>false</hazelcast.phone.home.enabled>
              <java.net.preferIPv4Stack>true</java.net.preferIPv4Stack>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <systemPropertyVariables>
              <hazelcast.phone.home.enabled>false</hazelcast.phone.home.enabled>
              <java.net.preferIPv4Stack>true</java.net.preferIPv4Stack>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <!-- The plugins below are activated by the modules that want them. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper-maven-plugin.version}</version>
          <executions>
            <execution>
              <id>test-support</id>
              <goals>
                <goal>add-test-source</goal>
                <goal>add-test-resource</goal>
              </goals>
              <configuration>
                <sources>
                  <source>${test-support.directory}/java</source>
                </sources>
                <resources>
                  <resource>
                    <directory>${test-support.directory}/resources</directory>
                  </resource>
                </resources>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>${maven-source-plugin.version}</version>
          <executions>
            <execution>
              <id>attach-sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${maven-javadoc-plugin.version}</version>
          <configuration>
            <!-- Missing comments are tolerated for now; wrong ones are not. -->
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
            <!-- A module name would put the libraries on the module path, where one of them causes a warning. -->
            <legacyMode>true</legacyMode>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            <!-- No links to other API documentation: the build needs no network for it. -->
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${maven-dependency-plugin.version}</version>
          <executions>
            <execution>
              <id>analyze</id>
              <goals>
                <goal>analyze-only</goal>
              </goals>
              <configuration>
                <failOnWarning>true</failOnWarning>
                <ignoreUnusedRuntime>true</ignoreUnusedRuntime>
                <ignoredUsedUndeclaredDependencies>
                  <!-- Arrive through the aggregator junit-jupiter. -->
                  <dep>org.junit.jupiter:*</dep>
                </ignoredUsedUndeclaredDependencies>
                <ignoredUnusedDeclaredDependencies>
                  <!-- An aggregator without classes. -->
                  <dep>org.junit.jupiter:junit-jupiter</dep>
                  <!-- The log output of the tests; no code refers to it. -->
                  <dep>ch.qos.logback:logback-classic</dep>
                </ignoredUnusedDeclaredDependencies>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer-plugin.version}</version>
        <executions>
          <execution>
            <id>enforce-build-tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- ./mvnw spotless:apply formats the sources. The profile "lint" checks them. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless.version}</version>
        <configuration>
          <lineEndings>UNIX</lineEndings>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>tests/support/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <!-- Static imports first, then all others; each block sorted. -->
            <importOrder>
              <order>\#,</order>
            </importOrder>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The tests that are too long for each build: ./mvnw -Pslow verify -->
    <profile>
      <id>slow</id>
      <properties>
        <argLine>-Xmx1g</argLine>
        <groups>slow</groups>
        <excludedGroups/>
      </properties>
    </profile>
    <!-- Without compiled tests, the analysis would refuse the dependencies of the tests as unused. -->
    <profile>
      <id>without-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <mdep.analyze.skip>true</mdep.analyze.skip>
      </properties>
    </profile>
    <!--
      -Djob=NAME only tests what an earlier "verify -DskipTests -DskipITs" has built. The files that it writes carry
      the name, so that several jobs can run at once.
    -->
    <profile>
      <id>job</id>
      <activation>
        <property>
          <name>job</name>
        </property>
      </activation>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <maven.source.skip>true</maven.source.skip>
        <mdep.skip>true</mdep.skip>
        <mdep.analyze.skip>true</mdep.analyze.skip>
        <shade.skip>true</shade.skip>
        <spring-boot.repackage.skip>true</spring-boot.repackage.skip>
        <surefire.reportNameSuffix>${job}</surefire.reportNameSuffix>
        <tempDir>surefire-${job}</tempDir>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-resources-plugin</artifactId>
              <configuration>
                <skip>true</skip>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <skipMain>true</skipMain>
                <skip>true</skip>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <summaryFile>${project.build.directory}/failsafe-reports/failsafe-summary-${job}.xml</summaryFile>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- A Kotlin application on two nodes: ./mvnw -Pkotlin -pl tests/kotlin-tests -am -DskipUnitTests verify -->
    <profile>
      <id>kotlin</id>
      <modules>
        <module>tests/kotlin-tests</module>
      </modules>
    </profile>
    <!-- Listeners with real message brokers: .ci/full integrations -->
    <profile>
      <id>brokers</id>
      <modules>
        <module>tests/broker-tests</module>
      </modules>
    </profile>

    <!-- Applications with other libraries and other versions of Spring Boot. Its pom.xml has the commands. -->
    <profile>
      <id>compatibility</id>
      <modules>
        <module>tests/compatibility-tests</module>
      </modules>
    </profile>
    <!-- Deploys signed jars with sources and Javadoc to target/staged; see docs/design/releasing.md. -->
    <profile>
      <id>release</id>
      <properties>
        <altDeploymentRepository>staged::file:${maven.multiModuleProjectDirectory}/target/staged</altDeploymentRepository>
        <!-- A local copy would hide what is published later. -->
        <maven.install.skip>true</maven.install.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-javadoc-plugin</artifactId>
              <executions>
                <execution>
                  <id>attach-javadocs</id>
                  <goals>
                    <goal>jar</goal>
                  </goals>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${maven-gpg-plugin.version}</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
                <configuration>
                  <bestPractices>true</bestPractices>
                  <skip>${maven.deploy.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The lint this-escape is unknown to JDK 17 and not wanted with later JDKs either. -->
    <profile>
      <id>jdk21-lint</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <javac.lint>all,-processing,-serial,-classfile,-this-escape</javac.lint>
      </properties>
    </profile>
    <!--
      Checks the format, null-safety, Javadoc and Error Prone's defaults, and builds the Javadoc jars:
      ./mvnw -Plint -DskipTests clean package
      Error Prone runs inside Maven's JVM; .mvn/jvm.config opens the compiler to it.
    -->
    <profile>
      <id>lint</id>
      <properties>
        <lint.default-checks>-Xplugin:ErrorProne -Xep:NullAway:OFF -XepExcludedPaths:.*/generated-sources/.*|.*/distributedsupervisor/(${lint.older-files})[.]java</lint.default-checks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>${properties-maven-plugin.version}</version>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals>
                  <goal>read-project-properties</goal>
                </goals>
                <configuration>
                  <files>
                    <file>${maven.multiModuleProjectDirectory}/.mvn/older-files.properties</file>
                  </files>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>com.diffplug.spotless</groupId>
              <artifactId>spotless-maven-plugin</artifactId>
              <executions>
                <execution>
                  <id>check-format</id>
                  <phase>validate</phase>
                  <goals>
                    <goal>check</goal>
                  </goals>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-javadoc-plugin</artifactId>
              <executions>
                <execution>
                  <id>attach-javadocs</id>
                  <goals>
                    <goal>jar</goal>
                  </goals>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                </compilerArgs>
                <annotationProcessorPaths combine.children="append">
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <!-- A compilation of its own, because Error Prone excludes a file from all checks or from none. -->
                <execution>
                  <id>null-safety</id>
                  <phase>process-resources</phase>
                  <goals>
                    <goal>compile</goal>
                  </goals>
                  <configuration>
                    <outputDirectory>${project.build.directory}/null-safety</outputDirectory>
                    <compilerArgs combine.children="append">
                      <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${lint.default-checks}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${lint.default-checks}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
