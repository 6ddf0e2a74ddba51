# what: on a ring a row is on as many nodes as its keyspace says, found by its token: with three copies on five nodes and one node down, ALL answers for some keys and not for others
# source: Cassandra 4.0 documentation, Architecture, Dynamo: a partition is on as many nodes as the replication factor says, and levels count those
cat > s.txt <<'END'
\topology cql quorum nodes=5
CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
CREATE TABLE s.t (k int PRIMARY KEY, v text);
CONSISTENCY ALL;
INSERT INTO s.t (k, v) VALUES (0, 'row');
INSERT INTO s.t (k, v) VALUES (1, 'row');
INSERT INTO s.t (k, v) VALUES (2, 'row');
INSERT INTO s.t (k, v) VALUES (3, 'row');
INSERT INTO s.t (k, v) VALUES (4, 'row');
INSERT INTO s.t (k, v) VALUES (5, 'row');
INSERT INTO s.t (k, v) VALUES (6, 'row');
INSERT INTO s.t (k, v) VALUES (7, 'row');
INSERT INTO s.t (k, v) VALUES (8, 'row');
INSERT INTO s.t (k, v) VALUES (9, 'row');
INSERT INTO s.t (k, v) VALUES (10, 'row');
INSERT INTO s.t (k, v) VALUES (11, 'row');
INSERT INTO s.t (k, v) VALUES (12, 'row');
INSERT INTO s.t (k, v) VALUES (13, 'row');
INSERT INTO s.t (k, v) VALUES (14, 'row');
INSERT INTO s.t (k, v) VALUES (15, 'row');
INSERT INTO s.t (k, v) VALUES (16, 'row');
INSERT INTO s.t (k, v) VALUES (17, 'row');
INSERT INTO s.t (k, v) VALUES (18, 'row');
INSERT INTO s.t (k, v) VALUES (19, 'row');
INSERT INTO s.t (k, v) VALUES (20, 'row');
INSERT INTO s.t (k, v) VALUES (21, 'row');
INSERT INTO s.t (k, v) VALUES (22, 'row');
INSERT INTO s.t (k, v) VALUES (23, 'row');
\stop n5
\advance 60s
\echo read
SELECT v FROM s.t WHERE k = 0;
SELECT v FROM s.t WHERE k = 1;
SELECT v FROM s.t WHERE k = 2;
SELECT v FROM s.t WHERE k = 3;
SELECT v FROM s.t WHERE k = 4;
SELECT v FROM s.t WHERE k = 5;
SELECT v FROM s.t WHERE k = 6;
SELECT v FROM s.t WHERE k = 7;
SELECT v FROM s.t WHERE k = 8;
SELECT v FROM s.t WHERE k = 9;
SELECT v FROM s.t WHERE k = 10;
SELECT v FROM s.t WHERE k = 11;
SELECT v FROM s.t WHERE k = 12;
SELECT v FROM s.t WHERE k = 13;
SELECT v FROM s.t WHERE k = 14;
SELECT v FROM s.t WHERE k = 15;
SELECT v FROM s.t WHERE k = 16;
SELECT v FROM s.t WHERE k = 17;
SELECT v FROM s.t WHERE k = 18;
SELECT v FROM s.t WHERE k = 19;
SELECT v FROM s.t WHERE k = 20;
SELECT v FROM s.t WHERE k = 21;
SELECT v FROM s.t WHERE k = 22;
SELECT v FROM s.t WHERE k = 23;
END
loupe run --family cql --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
n=$(sed -n '/^read/,$p' out.txt | grep -c '^row$'); echo "$n of 24 answered"; [ "$n" -gt 0 ] && [ "$n" -lt 24 ]
