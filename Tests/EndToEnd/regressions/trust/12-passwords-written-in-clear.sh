# what: A password that is typed is in no file that Loupe writes of the session.
# source: Prompting.swift (a secret "must not be written to the history file"); \help recover: "statements with passwords are missing"
cat > script.txt <<'END'
\record session.txt
sql CREATE ROLE ann LOGIN PASSWORD 'Sesame01';
queue rabbitmqctl add_user ann Sesame02
sql SELECT 1;
\record off
END
loupe run --keep-going script.txt > /dev/null 2>&1
grep -q 'SELECT 1' session.txt && ! grep -q Sesame session.txt
