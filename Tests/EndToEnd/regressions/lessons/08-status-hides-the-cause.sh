# what: the status of a paused flow says that it is paused. A lesson asks the learner to find exactly this cause, and nothing on the screen shows it.
# source: the exercise "Find the cause and fix it" in changes-that-travel; \help flow ("shows the progress of each flow")
cat > script.txt <<'END'
sql CREATE TABLE lamps (id int PRIMARY KEY, watts int);
\flow sql lamps to kv
\flow pause
sql INSERT INTO lamps VALUES (1, 40);
\echo STATUS
\flow
END
loupe run --family kv script.txt > out.txt 2>&1 || { cat out.txt; exit 2; }
sed '1,/^STATUS/d' out.txt | grep -qiE 'pause|suspend|stopped|resume' || { sed '1,/^STATUS/d' out.txt; echo "the status does not mention the pause"; exit 1; }
