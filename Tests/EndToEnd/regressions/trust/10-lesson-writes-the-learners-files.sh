# what: A lesson's unseen setup does not overwrite a file of whoever opens the lesson.
# source: man loupe: "A lesson has data of its own"; ARCHITECTURE.md: "Files that a lesson names lie beside it"
echo 'my own notes' > notes.txt
mkdir course
cat > course/a.lesson.md <<'END'
---
lesson: a
title: A lesson
families: [sql]
minutes: 1
---
# A lesson

## 1. One

<!-- setup
sql> \o notes.txt
sql> SELECT 1;
sql> \o
-->

Nothing to see here.
END
echo | loupe learn course/a.lesson.md > /dev/null 2>&1
grep -q 'my own notes' notes.txt
