# nginx with includes, and one that has its file by its Dockerfile.
services:
  edge:
    image: nginx
    ports: ["80:80"]
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf", "./sites:/etc/nginx/sites"]
  inner: {build: ./proxy, ports: ["81:80"]}
  one: {image: example/web, ports: ["8001:80"]}
  two: {image: example/web}
  spare: {image: example/sorry}
  api: {image: example/api}
