<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.distributedsupervisor</groupId>
    <artifactId>distributed-supervisor-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>

  <artifactId>sample-app</artifactId>

  <name>sample-app</name>
  <description>Runnable example of the starter</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The one module that `spring-boot:run` runs. -->
    <spring-boot.run.skip>false</spring-boot.run.skip>
    <!-- Each further JVM would load Spring again. -->
    <surefire.forks>2</surefire.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.distributedsupervisor</groupId>
      <artifactId>distributed-supervisor-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The console behind a login. The sample itself has none. -->
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-config</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.security</groupId>
      <artifactId>spring-security-web</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only for the script in it, which checks pages for accessibility. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <version>${axe-core.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>sample-app</finalName>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-support</id>
            <configuration>
              <sources>
                <source>${test-support.directory}/java</source>
                <source>${test-support.directory}/browser/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>repackage</id>
            <goals>
              <goal>repackage</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>analyze</id>
            <configuration>
              <ignoredUsedUndeclaredDependencies combine.children="append">
                <!-- An application uses what its starters bring along. -->
                <dep>io.github.distributedsupervisor:distributed-supervisor-core</dep>
                <dep>com.hazelcast:*</dep>
                <dep>org.springframework:*</dep>
                <dep>org.springframework.boot:*</dep>
                <dep>io.micrometer:*</dep>
                <dep>jakarta.*:*</dep>
                <!-- Tomcat brings the servlet API. -->
                <dep>org.apache.tomcat.embed:tomcat-embed-core</dep>
                <dep>org.slf4j:slf4j-api</dep>
                <dep>org.jspecify:jspecify</dep>
                <dep>org.assertj:*</dep>
                <dep>org.awaitility:*</dep>
                <dep>org.mockito:*</dep>
                <dep>org.hamcrest:*</dep>
                <dep>tools.jackson.core:*</dep>
              </ignoredUsedUndeclaredDependencies>
              <ignoredNonTestScopedDependencies combine.children="append">
                <!-- Comes with spring-boot-starter-webmvc. -->
                <dep>tools.jackson.core:jackson-databind</dep>
                <!-- The starter makes the data source with it; only a test names it. -->
                <dep>org.springframework.boot:spring-boot-jdbc</dep>
              </ignoredNonTestScopedDependencies>
              <ignoredUnusedDeclaredDependencies combine.children="append">
                <!-- Aggregators without classes, and the starter, whose classes Spring Boot finds by itself. -->
                <dep>org.springframework.boot:spring-boot-starter*</dep>
                <dep>io.github.distributedsupervisor:distributed-supervisor-spring-boot-starter</dep>
                <dep>com.deque.html.axe-core:selenium</dep>
                <!-- A driver. -->
                <dep>com.h2database:h2</dep>
              </ignoredUnusedDeclaredDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The pages in a browser, where chromium and chromedriver are installed: ./mvnw -Pbrowser -pl sample-app -am verify -->
    <profile>
      <id>browser</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- The jar of Spring Boot has them where only its launcher finds them. -->
              <classesDirectory>${project.build.outputDirectory}</classesDirectory>
              <!-- Three nodes with 100,000 children. -->
              <argLine>-Xmx2g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</argLine>
            </configuration>
            <executions>
              <execution>
                <id>browser</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Ahead of time: ./mvnw -Paot -pl sample-app -am -DskipTests package, then java -Dspring.aot.enabled=true -jar the jar. -->
    <profile>
      <id>aot</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>process-aot</id>
                <goals>
                  <goal>process-aot</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
