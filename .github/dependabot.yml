version: 2
updates:
  # NOTICE lists the version of each shipped library, so ThirdPartyNoticesTest fails until it is updated too.
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      java: {update-types: [minor, patch]}
  - package-ecosystem: npm
    directories: [/server/console, /testing/compatibility/js, /testing/neo4j-compatibility/js]
    schedule: {interval: weekly}
    groups:
      javascript: {update-types: [minor, patch]}
  - package-ecosystem: pip
    directories: [/clients/python, /dist/site]
    schedule: {interval: weekly}
    groups:
      python: {update-types: [minor, patch]}
  - package-ecosystem: docker
    directory: /dist
    schedule: {interval: weekly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
