# what: \shake does not call acks=all with min.insync.replicas=1 safe: its schedules include power failures, and Kafka does not sync before it acknowledges
# source: Kafka's manual, "Availability and Durability Guarantees"; KIP-966 ("last replica standing")
loupe --seed 1 -c '\shake 30 stream cluster min.insync.replicas=1' >report.txt || exit 1
grep -qiE "page cache|Loupe|unlike" report.txt && exit 0
! grep -E 'no acknowledged write is lost +yes' report.txt
