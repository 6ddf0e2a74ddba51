CREATE EXTENSION citext;
\topology sql sharded by=k
CREATE TABLE a (k int PRIMARY KEY, n serial);
CREATE TABLE c (k citext PRIMARY KEY, v int);
INSERT INTO a SELECT generate_series(1, 30);
INSERT INTO c SELECT 'Name' || n, n FROM generate_series(1, 30) n;
INSERT INTO c SELECT 'NAME' || n, n FROM generate_series(1, 30) n ON CONFLICT DO NOTHING;
\split n1
\advance 5s
CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad');
CREATE TABLE e (k mood, others mood[]);
INSERT INTO e SELECT m, ARRAY[m] FROM unnest(enum_range(NULL::mood)) m;
\stop n1 when decided
INSERT INTO a SELECT generate_series(31, 40);
