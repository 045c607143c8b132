version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    open-pull-requests-limit: 10
    # These modules have the oldest brokers that we support, with the logging that they were built for.
    exclude-paths: ["worker-image/older-brokers/**"]
    # A group has libraries that must change together. Each other library gets a pull request of its own.
    groups:
      kubernetes: {patterns: ["io.fabric8:*", "io.javaoperatorsdk:*"]}
      jackson: {patterns: ["com.fasterxml.jackson*"]}
      bouncycastle: {patterns: ["org.bouncycastle:*"]}
      protobuf: {patterns: ["com.google.protobuf:*", "com.google.api.grpc:*", "com.squareup.wire:*"]}
      spring: {patterns: ["org.springframework*"]}
      tests: {patterns: ["org.junit*", "org.assertj:*", "org.awaitility:*", "com.tngtech.archunit:*"]}
      maven-plugins: {patterns: ["org.apache.maven.plugins:*", "org.codehaus.mojo:*"], update-types: [minor, patch]}
    ignore:
      # Tests name old clients on purpose. A new release of Kafka needs its own cases in the tests of compatibility.
      - dependency-name: "org.apache.kafka:*"
        update-types: [version-update:semver-major, version-update:semver-minor]
      # Its version 2 has another style.
      - dependency-name: com.google.googlejavaformat:google-java-format
        update-types: [version-update:semver-major]
      # Its version 8 needs Jackson 3, and the operator framework has Jackson 2.
      - dependency-name: "io.fabric8:*"
        update-types: [version-update:semver-major]
      # The broker is built for SLF4J 1.7, and our own code for 2.
      - dependency-name: "org.slf4j:*"
        update-types: [version-update:semver-major]
      # Its version 3 needs Jackson 3, and the worker has Jackson 2.
      - dependency-name: com.networknt:json-schema-validator
        update-types: [version-update:semver-major]
  # Projects that users copy. They are no modules of the build, and a release sets their version of Hamstring.
  - package-ecosystem: maven
    directories: [/samples/java-library, /samples/java-stage, /samples/spring-boot, /operator/cli/src/package/templates/java, /.ci/checks]
    schedule: {interval: weekly}
    groups: {samples: {patterns: ["*"], update-types: [minor, patch]}}
    ignore:
      - dependency-name: "io.hamstring:*"
  - package-ecosystem: npm
    directory: /.ci/checks
    schedule: {interval: weekly}
    groups: {eslint: {patterns: ["*"]}}
  # The Dockerfiles for Java build on our own image.
  - package-ecosystem: docker
    directories: [/samples/sidecar, /operator/cli/src/package/templates/python]
    schedule: {interval: weekly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    groups: {actions: {patterns: ["*"]}}
