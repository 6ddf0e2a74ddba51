# what: A mongosh script with Windows line ends stores its documents in the database that it names.
# source: the same script with LF line ends; a line end is not part of a name
printf 'use shop\r\ndb.items.insertOne({_id: 1})\r\n' > seed.js
loupe data -f seed.js || exit 1
count=$(loupe data -c 'doc db.getSiblingDB("shop").items.countDocuments()')
loupe data -c 'doc db.adminCommand({listDatabases: 1, nameOnly: true}).databases'
[ "$count" = 1 ]
