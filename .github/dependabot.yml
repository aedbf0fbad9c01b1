version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      plugins:
        patterns: ["*-plugin"]
    ignore:
      # Stored values contain its bytes, which may change with any version.
      - dependency-name: org.apache.fory:*
      # It follows Spring Boot, and different minor versions cannot form a cluster.
      - dependency-name: com.hazelcast:*
        update-types: [version-update:semver-major, version-update:semver-minor]
      # Later versions do not run on JDK 17.
      - dependency-name: com.google.errorprone:error_prone_core
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
