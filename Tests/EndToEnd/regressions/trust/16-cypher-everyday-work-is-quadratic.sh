# what: Asking whether a value is IN a collected list does not read the whole list for each row.
# source: the same work by MATCH and CREATE grows tenfold for ten times the data; Neo4j caches the list of an IN, and expands from the node of lower degree
# timing: sensitive
# Processor time for a job of size N and one of 8 N: about eight times as much is right, sixty-four times is not.
seconds() { local TIMEFORMAT=%U; { time loupe --family cypher -c "${job//SIZE/$1}" > /dev/null 2>&1; } 2>&1; }
job='UNWIND range(1, SIZE) AS i CREATE (:P {s: "name " + i}); MATCH (p:P) WITH collect(p.s) AS names MATCH (q:P) WHERE q.s IN names RETURN count(q);'
small=$(seconds 1500) large=$(seconds 12000)
echo "$small s, then $large s"
awk "BEGIN { exit !($large < 20 * $small + 0.2) }"
