# what: With a folder, a write that was answered is there the next time; or \topology is refused, or says that what follows is in memory only.
# source: man loupe: "With a directory everything is kept there ... and is there again the next time"
said=$(loupe data -c '\topology kv raft' -c 'kv SET during 1' 2>&1) || exit 0
[ "$(loupe data -c 'kv GET during')" = 1 ] && exit 0
grep -qiE 'in memory|not kept|not saved|a copy|is lost|are lost|gone' <<< "$said"
