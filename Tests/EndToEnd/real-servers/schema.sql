-- One of everything that `\d` can describe, on PostgreSQL and on the built-in engine.
CREATE ROLE clerk;
CREATE TABLE customers (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  email varchar(80) COLLATE "C" NOT NULL UNIQUE, "Full Name" text DEFAULT 'no name',
  letters int GENERATED ALWAYS AS (length(email)) STORED) WITH (fillfactor = 70);
COMMENT ON COLUMN customers.email IS 'where to write';
CREATE TABLE orders (id serial PRIMARY KEY, customer int REFERENCES customers ON DELETE CASCADE,
  cents numeric(10, 2) CHECK (cents > 0), state text, tags text[],
  CONSTRAINT one_each UNIQUE (customer, state) DEFERRABLE INITIALLY DEFERRED);
CREATE INDEX open_orders ON orders (lower(state) DESC) INCLUDE (cents) WHERE state <> 'done';
CREATE INDEX ON orders USING gin (tags);
ALTER TABLE orders CLUSTER ON orders_pkey, REPLICA IDENTITY FULL, ALTER state SET STATISTICS 500;
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
CREATE TRIGGER stamp BEFORE UPDATE OF cents ON orders FOR EACH ROW WHEN (NEW.cents > 1)
  EXECUTE FUNCTION keep();
CREATE TRIGGER resting AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TRIGGER always AFTER DELETE ON orders FOR EACH ROW EXECUTE FUNCTION keep();
ALTER TABLE orders DISABLE TRIGGER resting, ENABLE ALWAYS TRIGGER always, ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON orders TO clerk USING (customer = 1) WITH CHECK (cents < 100);
CREATE POLICY recent ON orders AS RESTRICTIVE FOR SELECT USING (id > 5);
CREATE STATISTICS pairs (ndistinct) ON customer, state FROM orders;
CREATE TABLE events (day date, id int REFERENCES orders, PRIMARY KEY (day, id))
  PARTITION BY RANGE (day);
CREATE TABLE events_2024 PARTITION OF events FOR VALUES FROM ('2024-01-01') TO ('2025-01-01');
CREATE TABLE events_rest PARTITION OF events DEFAULT;
CREATE TRIGGER seen AFTER INSERT ON events FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TABLE empty (n int) PARTITION BY LIST (n);
CREATE UNLOGGED TABLE notes (body text);
ALTER TABLE notes ENABLE ROW LEVEL SECURITY;
CREATE TABLE letters (stamp int) INHERITS (notes);
CREATE RULE silent AS ON DELETE TO letters DO INSTEAD NOTHING;
CREATE VIEW big AS SELECT id, cents FROM orders WHERE cents > 100;
CREATE MATERIALIZED VIEW totals AS SELECT sum(cents) FROM orders;
CREATE TYPE pair AS (a int, b text);
CREATE SEQUENCE tickets START 10 CYCLE;
