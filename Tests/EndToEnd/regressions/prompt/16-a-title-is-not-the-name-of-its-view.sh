# what: the name in a view's title opens that view
# source: the title is the only name that the screen shows
name=$(LC_ALL=C.UTF-8 loupe --family doc --format aligned -c 'db.notes.insertOne({_id: 1})' -c '\view doc.journal' | grep -m1 '^─' | awk '{ print $2 }')
[ -n "$name" ] && loupe --family doc -c "\\view $name" >/dev/null
