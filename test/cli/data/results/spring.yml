spring:
  kafka:
    consumer:
      auto-offset-reset: first
