FROM nginx:alpine
COPY api.conf /etc/nginx/conf.d
