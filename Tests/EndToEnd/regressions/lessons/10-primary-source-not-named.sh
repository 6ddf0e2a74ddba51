# what: the lesson on Raft names the paper that defines it. Today its only reading is a vendor's page.
# source: talent-plan's and Maelstrom's Raft chapters send the reader to the paper

# Reads lesson $1 to its end, skipping the exercises, and keeps the text in out.txt.
read_lesson() {
  { for _ in $(seq 20); do yes '' | head -40; echo skip; done; yes '' | head -40; } | HOME=$(mktemp -d -p .) loupe learn "$1" > out.txt 2>&1
  grep -q 'Recap' out.txt || { echo "$1 did not reach its end: $(head -1 out.txt)"; exit 2; }
}
read_lesson an-election
sed -i '/^Next: /q' out.txt
tr '\n' ' ' < out.txt | grep -qiE 'Ongaro|raft\.github\.io|Understandable +Consensus' || { sed -n '/^Further reading/,/^Next/p' out.txt; echo "the paper is not named"; exit 1; }
