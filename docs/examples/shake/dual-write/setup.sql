CREATE TABLE orders (id int PRIMARY KEY);
CREATE TABLE outbox (order_id int PRIMARY KEY);
queue queue.declare shipping durable
