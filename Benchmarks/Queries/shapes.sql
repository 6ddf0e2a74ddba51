-- row by key
SELECT * FROM customers WHERE id = 42;
-- expression index
SELECT id FROM customers WHERE lower(email) = lower('User42@example.org');
-- IN list
SELECT id, total FROM orders WHERE customer IN (42, 421, 422, 423) ORDER BY id;
-- OR of two indexes
SELECT id FROM orders WHERE id = 42 OR customer = 42 ORDER BY id;
-- row comparison
SELECT order_id, line FROM items WHERE (order_id, line) > (42 * 100, 1) ORDER BY order_id, line LIMIT 20;
-- max of an index
SELECT max(placed) FROM orders WHERE customer = 42;
-- min and max
SELECT min(id), max(id) FROM orders;
-- IS NULL
SELECT id FROM orders WHERE shipped IS NULL ORDER BY id;
-- partly sorted
SELECT id FROM orders ORDER BY placed DESC, id DESC LIMIT 20;
-- EXISTS
SELECT id FROM customers c WHERE id BETWEEN 42 AND 42 + 20 AND EXISTS (SELECT FROM orders WHERE customer = c.id AND total > 400) ORDER BY 1;
-- IN subquery
SELECT * FROM items WHERE order_id IN (SELECT id FROM orders WHERE customer = 42) ORDER BY 1, 2;
-- count in the select list
SELECT id, (SELECT count(*) FROM orders WHERE customer = c.id) FROM customers c WHERE id > 42 ORDER BY id LIMIT 20;
-- four tables
SELECT o.id, p.sku FROM customers c JOIN orders o ON o.customer = c.id JOIN items i ON i.order_id = o.id JOIN products p ON p.id = i.product WHERE c.id = 42 ORDER BY 1, 2;
-- grouped page
SELECT c.id, count(o.id) FROM customers c LEFT JOIN orders o ON o.customer = c.id GROUP BY c.id ORDER BY c.id LIMIT 20;
-- DISTINCT page
SELECT DISTINCT customer FROM orders ORDER BY customer LIMIT 20;
-- grouped view
SELECT * FROM spending WHERE customer = 42;
-- joined grouped view
SELECT c.email, s.total FROM customers c LEFT JOIN spending s ON s.customer = c.id WHERE c.id = 42;
-- window view
SELECT * FROM ranked WHERE customer = 42 ORDER BY id;
-- window page
SELECT id, sum(total) OVER (ORDER BY id) FROM orders ORDER BY id LIMIT 20;
-- union view
SELECT * FROM everything WHERE id = 42 ORDER BY 2;
-- inlined CTE
WITH o AS (SELECT * FROM orders WHERE status = 'done') SELECT id FROM o WHERE customer = 42 ORDER BY 1;
-- SQL function
SELECT id FROM done_orders() WHERE customer = 42 ORDER BY 1;
-- stable function
SELECT id FROM orders WHERE customer = tenant(42) ORDER BY 1;
-- nested JSON
SELECT json_agg(x)::jsonb FROM (SELECT o.id, (SELECT json_agg(i ORDER BY line) FROM items i WHERE order_id = o.id) AS items FROM orders o WHERE customer = 42 ORDER BY id) x;
-- joined array
SELECT o.id FROM unnest(ARRAY[42, 77, 901]) u JOIN orders o ON o.id = u ORDER BY 1;
-- one partition
SELECT count(*) FROM events WHERE day = 42;
-- newest of all partitions
SELECT id FROM events ORDER BY day DESC, id DESC LIMIT 10;
-- overlapping ranges
SELECT id FROM bookings WHERE during && int4range(42 * 10, 42 * 10 + 12) ORDER BY 1;
-- report
SELECT country, sum(total) FROM orders o JOIN customers c ON c.id = o.customer GROUP BY 1 ORDER BY 1;
