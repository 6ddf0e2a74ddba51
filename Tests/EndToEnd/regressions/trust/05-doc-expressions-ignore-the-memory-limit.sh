# what: A pipeline that wants more memory than there is ends with an error, and the process lives.
# source: ARCHITECTURE.md, "What a statement may use up": the end of memory "is an error, and the memory is free again"
# shellcheck disable=SC2016
ulimit -v 700000
loupe --family doc --keep-going --memory 200MB -c 'db.c.insertOne({}).acknowledged' \
  -c 'db.c.aggregate([{$project: {n: {$map: {input: {$range: [0, 100000]}, in: {$range: [0, 100000]}}}}}])' \
  -c 'print("still", "here")' 2> /dev/null | grep -q 'still here'
