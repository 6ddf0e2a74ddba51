# what: A JSON file gives doc and search the same letters and numbers that it gives sql.
# source: docs/reference/import-export.md, "Encodings"
printf '[{"name": "Zo\xeb"}]' > windows.json
loupe --family doc -c '\import windows.json encoding=windows-1252' -c 'db.windows.find()' | grep -q 'Zoë' || { echo 'Windows-1252 is garbled'; exit 1; }
printf '\xff\xfe[\0{\0"\0n\0"\0:\0"\0A\0n\0n\0"\0}\0]\0' > wide.json
loupe --family doc -c '\import wide.json' -c 'db.wide.find()' | grep -q Ann
