base: &base
  size: 2
extra: &extra {zone: a}
web:
  !!merge "<<": *base
  name: web
jobs:
  - {!!merge <<: [*base, *extra]}
operator: !!merge <<
