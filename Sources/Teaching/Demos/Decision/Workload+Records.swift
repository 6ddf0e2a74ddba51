/// Workloads that append records, or pass them to consumers.
extension Workload {
  static let readings = Workload(
    name: "readings", summary: "sensor data with many writes and reads of the latest value",
    dominantCost: "sustained writes, read back by sensor and time", isAppendOnly: true,
    candidates: [
      Candidate(
        system: .cassandra, fit: .best,
        reason: "an LSM tree makes each write an append, and a partition is sorted by time",
        caveat: "bucket partitions by day or month, and design one table for each query",
        setupStatements: [
          keyspace,
          "CREATE TABLE app.readings (sensor int, at int, value double, PRIMARY KEY (sensor, at)) "
            + "WITH CLUSTERING ORDER BY (at DESC)",
        ], write: "INSERT INTO app.readings (sensor, at, value) VALUES (1, #, 20.5)",
        read: "SELECT at, value FROM app.readings WHERE sensor = 1 LIMIT 1",
        count: "SELECT count(*) FROM app.readings"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "one server ingests many thousands of rows a second, and SQL can analyze them",
        caveat: "partition the table by time, so that you can drop old readings cheaply",
        setupStatements: [
          "CREATE TABLE readings (sensor int, at int, value float8, PRIMARY KEY (sensor, at))"
        ],
        write: "INSERT INTO readings VALUES (1, #, 20.5)",
        read: "SELECT at, value FROM readings WHERE sensor = 1 ORDER BY at DESC LIMIT 1",
        count: "SELECT count(*) FROM readings"),
      Candidate(
        system: .mongoDB, fit: .good,
        reason: "aggregation pipelines can analyze the readings, and it can shard by sensor",
        caveat: "use a time series collection, which compresses readings in buckets",
        setupStatements: ["db.readings.createIndex({sensor: 1, at: -1})"],
        write: "db.readings.insertOne({sensor: 1, at: #, value: 20.5})",
        read: "db.readings.find({sensor: 1}).sort({at: -1}).limit(1).toArray()",
        count: "db.readings.countDocuments()"),
      Candidate(
        system: .redis, fit: .poor,
        reason: "a stream appends quickly, but the history occupies memory",
        caveat: "you must trim old readings yourself",
        write: "XADD sensor:1 #-1 value 20.5", read: "XREVRANGE sensor:1 + - COUNT 1",
        count: "XLEN sensor:1"),
      Candidate(
        system: .kafka, fit: .poor,
        reason: "it ingests quickly, but has no index by sensor",
        caveat: "use it as a buffer in front of the database",
        missingFeature: "cannot look up a sensor's latest value",
        setupStatements: ["topic create readings partitions=1"],
        write: "produce readings key=1 20.5", read: "log watermarks readings",
        count: "consume readings from=beginning"),
    ])

  static let events = Workload(
    name: "events", summary: "an ordered event log that can be replayed from any offset",
    dominantCost: "sequential appends, and replay by many consumers", readScaling: .shardsOnly,
    isAppendOnly: true,
    candidates: [
      Candidate(
        system: .kafka, fit: .best,
        reason: "a partition is an append-only log, and each consumer group keeps its own offset",
        caveat: "events are ordered only within a partition, so choose the key with care",
        setupStatements: ["topic create events partitions=1"],
        write: "produce events key=# happened", read: "consume events partition=0 from=# max=1",
        count: "consume events from=beginning"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "an event can commit in the same transaction as the data (the outbox pattern)",
        caveat: "consumers must poll and keep track of their own positions",
        setupStatements: ["CREATE TABLE events (number int PRIMARY KEY, what text)"],
        write: "INSERT INTO events VALUES (#, 'happened')",
        read: "SELECT what FROM events WHERE number >= # ORDER BY number LIMIT 1",
        count: "SELECT count(*) FROM events"),
      Candidate(
        system: .redis, fit: .good,
        reason: "Redis streams have consumer groups",
        caveat: "you must trim the stream yourself",
        write: "XADD events #-1 what happened", read: "XRANGE events #-1 + COUNT 1",
        count: "XLEN events"),
    ])

  static let jobs = Workload(
    name: "jobs", summary: "a job queue that retries a job if its worker crashes",
    dominantCost: "delivering each job to one worker, and retrying it", fitsInMemory: true,
    readScaling: .shardsOnly,
    candidates: [
      Candidate(
        system: .rabbitMQ, fit: .best,
        reason: "it tracks each job, and redelivers it if the worker does not acknowledge it",
        caveat: "a job can run twice, so make workers idempotent",
        manualSharding: "spread the jobs over several queues, because each queue has one leader",
        setupStatements: ["queue.declare jobs durable", "confirm.select"],
        write: "publish jobs \"job #\" persistent", read: "peek jobs",
        count: "rabbitmqctl list_queues messages"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "SKIP LOCKED claims a job, and the job commits together with its changes",
        caveat: "workers must poll or LISTEN, and a busy table needs frequent vacuuming",
        setupStatements: ["CREATE TABLE jobs (id int PRIMARY KEY, what text)"],
        write: "INSERT INTO jobs VALUES (#, 'job #')",
        read: "SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED",
        count: "SELECT count(*) FROM jobs"),
      Candidate(
        system: .kafka, fit: .poor,
        reason: "a classic consumer group has one offset per partition, not a state per job",
        caveat: "one slow job delays the rest of its partition",
        setupStatements: ["topic create jobs partitions=1"],
        write: "produce jobs key=# work", read: "consume jobs partition=0 from=# max=1",
        count: "consume jobs from=beginning"),
      Candidate(
        system: .redis, fit: .good,
        reason: "a stream's consumer group tracks each unacknowledged job",
        caveat: "workers must reclaim the jobs of crashed workers with XAUTOCLAIM",
        write: "XADD jobs #-1 what job-#", read: "XRANGE jobs - + COUNT 1", count: "XLEN jobs"),
    ])
}
