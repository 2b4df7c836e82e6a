# A service that needs its database and its Redis.
services:
  shop:
    image: example/shop
    ports: ["8080:8080"]
    depends_on: [db, cache]
  db:
    image: postgres:16
  cache:
    image: redis:7
