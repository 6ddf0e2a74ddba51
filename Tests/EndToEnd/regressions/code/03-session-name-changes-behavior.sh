# what: a session's name does not change what its statements do
# source: the same script with another session name
play() {
  printf '%s\n' '\topology kv replicas' "kv/$1 SELECT 3" "kv/$1 SET shade green" '\advance 1s' '\echo RESULT' "kv/$1@n2 GET shade" > s.txt
  loupe run --family kv --keep-going --seed 1 --clock virtual s.txt 2>&1 | sed -n '/^RESULT/,$p'
}
play user1 | tee user.out
play client1 | tee client.out
grep -q green user.out && grep -qiE 'green|reserved' client.out
