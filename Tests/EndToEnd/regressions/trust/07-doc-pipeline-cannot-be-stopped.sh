# what: --timeout (and Ctrl-C, which sets the same flag) ends a long pipeline within moments.
# source: man loupe: "--timeout seconds: End after so long, with status 5"; README: "Ctrl-C stops what takes long"
# timing: sensitive
# shellcheck disable=SC2016
# Processor time is bounded, so that a busy machine makes no difference.
ulimit -t 6
loupe --family doc --timeout 2 -c 'db.c.insertOne({}).acknowledged' \
  -c 'db.c.aggregate([{$project: {x: {$filter: {input: {$range: [1, 200000]}, cond: {$in: [{$multiply: ["$$this", -1]}, {$range: [0, 100000]}]}}}}}])' > /dev/null 2>&1
status=$?
[ $status = 5 ] || [ $status = 0 ]
