name: Bug report
description: Report a wrong answer, a crash or a misleading message
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report vulnerabilities privately, as SECURITY.md describes. Remove tokens and private data from what you paste.
  - type: textarea
    attributes:
      label: Steps to reproduce
      description: Commands or a short program, starting from an empty data directory if possible.
    validations: {required: true}
  - type: textarea
    attributes:
      label: Expected and actual result
      description: Add `--verbose` to a failing command to see the whole error.
    validations: {required: true}
  - type: textarea
    attributes:
      label: Environment
      description: Your operating system, and the output of `hedgerow --version` and `hedgerow doctor`.
      render: text
    validations: {required: true}
