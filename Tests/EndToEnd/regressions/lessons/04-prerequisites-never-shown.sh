# what: a learner with no progress who starts interview-questions is told on the first screen which lessons it builds on (four lessons, and 18 in all).
# source: the lesson's own `needs:` list
echo quit | HOME=$(mktemp -d -p .) loupe learn interview-questions > out.txt 2>&1
tr '\n' ' ' < out.txt | grep -qiE 'which-one|short-links|read-your-writes|quorums|Choosing a database|URL shortener' || { cat out.txt; echo "no prerequisite is named"; exit 1; }
