name: topics
description: A dynamic provider with a spurious replacement, and its fix
runtime:
  name: nodejs
  options:
    typescript: false
