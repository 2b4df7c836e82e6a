# A config server is asked once, at the start.
services:
  config:
    image: example/config-server
  shop:
    image: example/shop
    ports: ["80:8080"]
    depends_on:
      config:
        condition: service_healthy
