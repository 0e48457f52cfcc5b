# Moves the primary of the quickstart's database after an operator has approved it:
#   holdfast execute move-primary --wait
kind: DrPlan
id: move-primary
spec:
  description: Move the primary of db to a standby.
  objectives: {rto: 5m, rpo: 0s}
  steps:
    - id: approve
      approval: {message: Writes will pause briefly.}
    - id: promote
      switchover: {cluster: db}
      retries: 1
  drills:
    schedules:
      - {mode: DRY_RUN, cron: "0 6 * * *"}
