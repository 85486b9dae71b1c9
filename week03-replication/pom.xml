<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rediscover</groupId>
    <artifactId>rediscover</artifactId>
    <version>2.0.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>mine-week03-replication</artifactId>

  <properties>
    <warnings>-Xlint:all,-path</warnings>
    <doclint>-Xdoclint:none</doclint>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>${week01}-week01-cache</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>${week02}-week02-ttl-lru</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>coursekit-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>coursekit-simulator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
