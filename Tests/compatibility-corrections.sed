# Answers of release 1 that differed from PostgreSQL 15's, which prints implicit casts.
s/ WHERE (total > 10)$/ WHERE (total > (10)::numeric)/
s/CHECK ((length(name) > 0))$/CHECK ((length((name)::text) > 0))/
