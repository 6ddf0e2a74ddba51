# what: the program's help tells a teacher how to write a goal and its check
# source: \help record, which offers a draft of a lesson and stops there

for topic in learn record lesson lessons test; do loupe -c "\\help $topic"; done > out.txt 2>&1
loupe test --help >> out.txt 2>&1
loupe learn --help >> out.txt 2>&1
grep -qE -- '<!-- *check|- \[ \]' out.txt || { echo "no help page tells of goals and checks"; exit 1; }
