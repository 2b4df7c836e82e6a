create table if not exists orders (id bigint auto_increment primary key);
create table if not exists outbox_event (id bigint auto_increment primary key, order_id bigint not null);
create table if not exists processed_event (id bigint primary key);
create table if not exists email (id bigint auto_increment primary key, order_id bigint not null);
