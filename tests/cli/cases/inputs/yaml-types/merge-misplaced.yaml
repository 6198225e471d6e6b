web:
  !!merge name: web
