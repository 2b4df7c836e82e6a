# Two brokers that know nothing of each other.
services:
  mail-queue:
    image: rabbitmq:3.12
  event-queue:
    image: rabbitmq:3.12
