name: Feature request
description: Describe a task that is hard or impossible today
labels: [enhancement]
body:
  - type: textarea
    attributes:
      label: The task
      description: What are you trying to do, with how much data, and how do you work around it now?
    validations: {required: true}
  - type: textarea
    attributes:
      label: Proposal
      description: The command, query or API that you would expect, or another system that does it well.
