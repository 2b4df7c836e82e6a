# A service with a memory limit: its heap is a quarter of it.
services:
  shop:
    image: example/shop
    ports: ["8080:8080"]
    deploy:
      resources:
        limits:
          memory: 512M
