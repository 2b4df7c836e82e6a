# nginx with its own file.
services:
  proxy:
    image: nginx:1.25
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro
    ports: ["80:80"]
    depends_on: [a, b]
  a:
    build: ./a
  b:
    build: ./b
