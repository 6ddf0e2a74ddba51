# what: acks=all is not explained as a sync to disk: in Kafka it means that all in-sync replicas have the record, and nothing is synced by default.
# source: Kafka's documentation, application vs. OS flush management
loupe -c 'stream produce events hello' -c '\why' > out.txt 2>&1 || { cat out.txt; exit 2; }
if grep -E 'acks=all.*(synced|fsync)' out.txt | grep -viE 'replica|Kafka'; then exit 1; fi
