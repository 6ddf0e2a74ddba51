CREATE TABLE account AS SELECT 0 AS balance;
CREATE TABLE processed (id text PRIMARY KEY);
queue queue.declare deposits durable
queue basic.publish d1:30 routing_key=deposits persistent
queue basic.publish d2:12 routing_key=deposits persistent
