# what: A JSON file gives doc and search the same letters and numbers that it gives sql.
# source: \help import: "Separator, encoding, header and types are found out from all of the file"; README: "in any encoding"
printf '[{"name": "Zo\xeb"}]' > windows.json
loupe --family doc -c '\import windows.json' -c 'db.windows.find()' | grep -q 'Zoë' || { echo 'Windows-1252 is garbled'; exit 1; }
printf '\xff\xfe[\0{\0"\0n\0"\0:\0"\0A\0n\0n\0"\0}\0]\0' > wide.json
loupe --family doc -c '\import wide.json' -c 'db.wide.find()' | grep -q Ann
