# what: loupe sql -c 'SELECT 1' either asks sql or is refused; it does not make a folder named sql and answer OK from Redis's SELECT.
# source: loupe lern, which is refused with a hint and makes no folder
loupe sql -c 'SELECT 1' > out.txt 2>&1
if [ -d sql ] || grep -qx OK out.txt; then echo "a folder was made, and kv answered: $(cat out.txt)"; exit 1; fi
