# what: `loupe learn postgres` lists the PostgreSQL lessons or starts an introductory one. It does not start the lesson on standby promotion.
# source: docs/reference/lessons.md ("If several lessons match, they are listed"); `loupe learn redis` and `loupe learn mongodb` do so
echo quit | HOME=$(mktemp -d -p .) loupe learn postgres > out.txt 2>&1
grep -qE 'tables-and-constraints|Constraints|First steps|first-steps' out.txt || { head -3 out.txt; echo "no introductory lesson was offered"; exit 1; }
