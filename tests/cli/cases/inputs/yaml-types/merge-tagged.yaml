base: &base
  size: 1
extra: &extra {zone: a}
web:
  !!merge <<: *base
  name: web
jobs:
  - {!!merge <<: [*base, *extra]}
operator: !!merge <<
