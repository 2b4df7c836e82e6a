groups:
  - name: chat
    interval: 5s
    rules:
      - alert: ChatBacklog
        # Spring queues 3 tasks for each message or client heartbeat,
        # so a backlog of 200 messages on one server is 600 tasks.
        expr: >
          executor_queued_tasks{name="clientInboundChannelExecutor"}
          > 600
        for: 30s
      # Light traffic builds no backlog, and StompOrder hides one. This
      # rule needs StompLatency, and about two messages a minute.
      - alert: ChatSlow
        expr: >
          histogram_quantile(0.9, rate(chat_message_seconds_bucket[1m]))
          > 1
        for: 90s
      # A crashed server reports no queue, so it needs its own alert.
      - alert: ChatDown
        expr: up{job="chat"} == 0
        for: 30s
