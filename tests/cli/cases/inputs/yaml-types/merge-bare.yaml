base: &base
  size: 1
extra: &extra {zone: a}
web:
  <<: *base
  name: web
jobs:
  - {<<: [*base, *extra]}
operator: <<
