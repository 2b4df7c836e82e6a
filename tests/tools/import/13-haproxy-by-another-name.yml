# HAProxy in an image of another name.
services:
  lb:
    image: hypriot/rpi-haproxy
    ports: ["80:80"]
    depends_on: [a, b]
  a:
    image: example/web
  b:
    image: example/web
