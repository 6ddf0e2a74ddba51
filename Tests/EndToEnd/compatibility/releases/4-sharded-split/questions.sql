SELECT count(*), sum(k), max(n) < nextval('a_n_seq') AS fresh FROM a;
SELECT count(*), sum(v) FROM c;
SELECT count(*) FROM generate_series(1, 30) n, LATERAL (SELECT FROM c WHERE k = ('name' || n)::citext) x;
SELECT others FROM e WHERE k = 'glad';
