!!map
!!str base: &base !!map
  !!str size: !!int 1
!!str extra: &extra !!map
  !!str zone: !!str a
!!str web: !!map
  !!merge <<: *base
  !!str name: !!str web
!!str jobs: !!seq
  - !!map
    !!merge <<: !!seq
      - *base
      - *extra
!!str operator: !!merge <<
