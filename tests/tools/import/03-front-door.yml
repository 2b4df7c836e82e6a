# Only `shop` has a published port, and another service waits for it.
services:
  db:
    image: postgres:16
  queue:
    image: redis:7
  shop:
    image: example/shop
    ports: ["80:8080"]
    depends_on: [db, queue]
  helper:
    image: example/helper
    depends_on: [shop]
